package com.deblox.dockermod.cluster.membership;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.cluster.peer.StreamsOfLostHost;
import com.deblox.dockermod.core.events.EventsOfCutHost;
import com.deblox.dockermod.core.events.EventsOfKilledNode;
import com.deblox.dockermod.core.networks.NetworksOfCutHost;
import com.deblox.dockermod.core.placement.ProjectOfCutHost;
import com.deblox.dockermod.frontends.dockerapi.DockerListsOfLostHost;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.server.observability.AlertsForLostHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node, its host or its link fails; the others go on and say what they lack. The
 * features that need only such an outage share the two of this class.
 */
class NodeFailureLabTests extends LabTests {

	@TempDir
	private Path folder;

	@Test
	void clusterWhenNodeIsKilledReportsItEverywhereAndRecovers() throws Exception {
		outage("kill", "start", new ListsOfLostHost(), new DockerListsOfLostHost(this.folder),
				new AlertsForLostHost(this.folder), new StreamsOfLostHost(this.folder), new EventsOfKilledNode());
	}

	@Test
	void clusterWhenHostIsCutOffGoesOnAndMergesBothSides() throws Exception {
		outage("cut", "heal", new ListsOfLostHost(), new ChangesOnBothSides(), new NetworksOfCutHost(),
				new ProjectOfCutHost(this.folder), new EventsOfCutHost());
	}

	@ParameterizedTest
	@CsvSource({ "hang, resume", "kill-host, start-host" })
	@Tag("release-outages")
	void listWhenNodeIsLostIsIncompleteAndNamesIt(String failure, String remedy) throws Exception {
		outage(failure, remedy, new ListsOfLostHost());
	}

	@Test
	void requestWhenNodeHangsEndsWithItsDeadline() {
		String on3 = node1.create("dockerInstance", "node3");
		await(10).until(() -> node1.listedIds().contains(on3));
		breaks("hang", "node3");
		List<Answer> answers = atOnce(20, (i) -> switch (i % 4) {
			case 0 -> node1.list();
			case 1 -> node1.action("inspect-container", "id", on3);
			case 2 -> node1.action("inspect-container", "id", "nobody");
			default -> node2.action("list-images", "all", true);
		});
		assertThat(answers).allSatisfy((answer) -> {
			assertThat(answer.time()).isLessThan(ListsOfLostHost.CALL);
			assertThat(answer.text()).contains("node3");
		});
	}

	@Test
	@Tag("release-outages")
	void createWhenNodeDiesReportsEachInstance() throws Exception {
		Answer[] answer = new Answer[1];
		Thread caller = Thread.startVirtualThread(
				() -> answer[0] = node1.action("create-container", "template", "test", "instances", 90));
		await(30).until(() -> lab.engine("node3").ids().size() >= 3);
		breaks("kill", "node3");
		caller.join();
		JsonNode told = answer[0].json().path("containers");
		assertThat(told).hasSize(90);
		String requestId = answer[0].header("X-DockerMod-Request-Id");
		Set<String> made = new HashSet<>();
		int unknown = 0;
		for (JsonNode one : told) {
			if (one.path("statusCode").asInt() == 201) {
				assertThat(made.add(one.path("Response").path("Body").path("Id").asString())).isTrue();
			}
			else {
				unknown++;
				assertThat(one.path("error").asString()).contains("node3");
				assertThat(one.path("requestId").asString()).isEqualTo(requestId);
			}
		}
		Set<String> there = new HashSet<>();
		lab.engines().forEach((engine) -> there.addAll(engine.idsOfRequest(requestId)));
		assertThat(there).containsAll(made);
		assertThat(there.size()).isLessThanOrEqualTo(made.size() + unknown).isLessThanOrEqualTo(90);
	}

	@Test
	@Tag("release-outages")
	void restartWhenAllNodesStopReadsEverythingFromEngines() {
		node1.action("create-container", "template", "test", "instances", 6);
		Set<String> before = idsOfEngines();
		Lab.NODES.forEach((node) -> breaks("kill", node));
		Lab.NODES.forEach((node) -> lab.run("start", node, "--no-wait"));
		lab.run("wait");
		for (LabNode node : lab.nodes()) {
			await(60).ignoreExceptions().untilAsserted(() -> {
				assertThat(node.list().json().path("complete").asBoolean()).isTrue();
				assertThat(node.listedIds()).isEqualTo(before);
				assertThat(node.action("list-nodes").json().path("nodes").findValuesAsString("containers"))
					.containsExactly("2", "2", "2");
			});
		}
	}

	@Test
	@Tag("release-outages")
	void unregisterWhenNodeIsLostFreesItsNames() {
		node1.create("dockerInstance", "node3", "name", "mine");
		await(10).until(() -> node1.action("list-nodes").json().path("nodes").get(2).path("containers").asInt() == 1);
		breaks("kill", "node3");
		for (LabNode node : List.of(node1, node2)) {
			await(30).until(() -> node.stateOf("node3").equals("lost"));
		}
		assertThat(node2.action("unregister", "hostname", "node3").status()).isEqualTo(204);
		await(10).until(() -> node1.stateOf("node3").equals("unknown"));
		assertThat(node1.list().json().path("complete").asBoolean()).isTrue();
		assertThat(node1.action("inspect-container", "id", "mine").status()).isEqualTo(404);
		node1.create("dockerInstance", "node1", "name", "mine");
	}

}
