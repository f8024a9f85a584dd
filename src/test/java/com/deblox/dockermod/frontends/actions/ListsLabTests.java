package com.deblox.dockermod.frontends.actions;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lists of one node and of all, with the daemons' JSON unchanged.
 */
class ListsLabTests extends LabTests {

	@Test
	void listWhenAllIsSetJoinsListsOfEngines() {
		lab.engines().forEach((engine) -> engine.create("on-" + engine.name()));
		Answer answer = node1.list();
		assertThat(answer.status()).isEqualTo(200);
		assertThat(answer.json().path("complete").asBoolean()).isTrue();
		assertThat(answer.json().path("dockerInstance").asString()).isEqualTo("node1");
		assertThat(answer.json().has("Content-Length")).isFalse();
		assertThat(answer.json().path("nodes")).hasSize(3)
			.allSatisfy((node) -> assertThat(node.path("count").asInt()).isOne());
		Set<String> told = new HashSet<>();
		for (JsonNode container : answer.body()) {
			told.add(container.path("dockerInstance").asString() + container.path("Names").get(0).asString());
		}
		assertThat(told).containsExactlyInAnyOrder("node1/on-node1", "node2/on-node2", "node3/on-node3");
	}

	@Test
	void listWhenNodeIsNamedReturnsBytesOfDaemon() {
		lab.engine("node2").create("bytes");
		String direct = withoutImageIds(lab.engine("node2").get(versionOf("node2") + "/containers/json?all=1"));
		assertThat(withoutImageIds(node2.action("list-containers"))).contains("\"Response\":{\"Body\":" + direct);
		assertThat(withoutImageIds(node1.action("list-containers", "dockerInstance", "node2")))
			.contains("\"Response\":{\"Body\":" + direct);
	}

	@Test
	void inspectReturnsBytesOfDaemon() {
		String id = lab.engine("node3").create("bytes");
		String direct = withoutImageIds(lab.engine("node3").get(versionOf("node3") + "/containers/" + id + "/json"));
		for (LabNode node : lab.nodes()) {
			assertThat(withoutImageIds(node.action("inspect-container", "id", id)))
				.contains("\"Response\":{\"Body\":" + direct);
		}
	}

	@Test
	void listWhenRunningIsSetLeavesOutStoppedContainers() {
		String stopped = node1.create("dockerInstance", "node2");
		String running = node1.create("dockerInstance", "node2", "name", "runner");
		node1.action("start-container", "id", running);
		assertThat(node1.action("list-containers", "all", true, "running", true).body()).hasSize(1);
		assertThat(node1.action("list-containers", "all", true).body()).hasSize(2);
		assertThat(node1.action("list-containers", "all", true, "filters", Http.JSON.readTree("""
				{"name": ["runner"]}""")).body()).hasSize(1);
		assertThat(node1.listedIds()).containsExactlyInAnyOrder(stopped, running);
	}

	@Test
	void listImagesCoversOneNodeOrAll() {
		assertThat(node1.action("list-images").body()).isNotEmpty().noneMatch((image) -> image.has("dockerInstance"));
		Answer all = node1.action("list-images", "all", true);
		assertThat(all.json().path("nodes")).hasSize(3);
		assertThat(all.body()).allMatch((image) -> image.has("dockerInstance"));
	}

	@Test
	void listNodesDescribesNodes() {
		node1.action("create-container", "template", "test", "instances", 3);
		await(10).untilAsserted(
				() -> assertThat(node2.action("list-nodes").json().path("nodes")).hasSize(3).allSatisfy((node) -> {
					assertThat(node.path("state").asString()).isEqualTo("up");
					assertThat(node.path("registered").asBoolean()).isTrue();
					assertThat(node.path("address").asString()).contains(":8080");
					assertThat(node.path("containers").asInt()).isOne();
					assertThat(node.path("running").asInt()).isZero();
					assertThat(node.path("cpus").asInt()).isPositive();
					assertThat(node.path("memory").asLong()).isPositive();
					assertThat(node.path("engineVersion").asString()).isNotEmpty();
					assertThat(node.path("since").asString()).isNotEmpty();
					assertThat(node.path("labels").path("zone").asString()).isNotEmpty();
				}));
	}

	@Test
	void listTemplatesReturnsSpecs() {
		assertThat(node1.action("list-templates").text()).contains("\"test\"").contains("busybox");
	}

	/** The actions ask a newer daemon for the version that their clients know. */
	private static String versionOf(String host) {
		String own = lab.engine(host).get("/version").json().path("ApiVersion").asString();
		return "/v" + Collections.min(List.of(own, "1.51"));
	}

	/** Nodes translate these ids, since each image store has its own. */
	private static String withoutImageIds(Answer answer) {
		return answer.text().strip().replaceAll("(\"Image(ID)?\":\")sha256:[0-9a-f]{64}", "$1");
	}

}
