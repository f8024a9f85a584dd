package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.OutageCheck;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.idsOfEngines;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.LabTests.node2;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lists and actions of the JSON API name a lost host, and are right after its return.
 */
final class ListsOfLostHost implements OutageCheck {

	/**
	 * The longest time for a call while a node is unavailable: its deadline, on a slow
	 * machine.
	 */
	static final Duration CALL = Duration.ofSeconds(10);

	private String on1 = "";

	private String on2 = "";

	private String on3 = "";

	@Override
	public void before() {
		this.on1 = node1.create("dockerInstance", "node1");
		this.on2 = node1.create("dockerInstance", "node2");
		this.on3 = node1.create("dockerInstance", "node3", "name", "taken");
		await(10).until(() -> node2.listedIds().equals(idsOfEngines()));
	}

	@Override
	public void during() {
		List<Duration> times = new ArrayList<>();
		for (LabNode node : List.of(node1, node2)) {
			await(30).until(() -> {
				Answer list = node.list();
				times.add(list.time());
				return isRightWithout(list, "node3", Set.of(this.on1, this.on2))
						&& node.stateOf("node3").equals("lost");
			});
			Answer inspected = node.action("inspect-container", "id", this.on3);
			times.add(inspected.time());
			assertThat(inspected.status()).as(inspected.toString()).isEqualTo(503);
			assertThat(inspected.error()).contains("node3").contains("lost since");
			assertThat(inspected.header("Retry-After")).isNotEmpty();
			Answer unknown = node.action("inspect-container", "id", "nobody-knows");
			assertThat(unknown.status()).isEqualTo(503);
			assertThat(unknown.error()).contains("node3");
			Answer created = node.action("create-container", "template", "test", "instances", 4);
			assertThat(created.status()).as(created.toString()).isEqualTo(200);
			Answer taken = node.action("create-container", "template", "test", "name", "taken");
			assertThat(taken.status()).isEqualTo(409);
			assertThat(taken.error()).contains("node3").contains("nregister");
			assertThat(node.action("start-container", "id", this.on1).json().path("statusCode").asInt()).isIn(204, 304);
		}
		assertThat(times).allSatisfy((time) -> assertThat(time).isLessThan(CALL));
	}

	@Override
	public void after() {
		await(60).ignoreExceptions().untilAsserted(() -> {
			for (LabNode node : lab.nodes()) {
				assertThat(node.list().json().path("complete").asBoolean()).isTrue();
				assertThat(node.listedIds()).isEqualTo(idsOfEngines());
			}
		});
		assertThat(node1.action("inspect-container", "id", this.on3).status()).isEqualTo(200);
	}

	private static boolean isRightWithout(Answer list, String lost, Set<String> ids) {
		Set<String> told = new HashSet<>();
		list.body().forEach((container) -> told.add(container.path("Id").asString()));
		boolean named = false;
		for (JsonNode node : list.json().path("nodes")) {
			named |= node.path("dockerInstance").asString().equals(lost) && node.has("error");
		}
		return list.status() == 207 && !list.json().path("complete").asBoolean(true) && named && told.containsAll(ids);
	}

}
