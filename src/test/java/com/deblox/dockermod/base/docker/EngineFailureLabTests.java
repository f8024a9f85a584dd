package com.deblox.dockermod.base.docker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A Docker daemon fails, its node does not.
 */
class EngineFailureLabTests extends LabTests {

	@Test
	void requestWhenDaemonIsKilledNamesNodeAndRecovers() {
		checkOutage("kill-engine", "start-engine");
	}

	@Test
	@Tag("release-outages")
	void requestWhenDaemonHangsNamesNodeAndRecovers() {
		checkOutage("hang-engine", "resume-engine");
	}

	/**
	 * An upgrade of Docker's package or a crash stops the containers of a host that has
	 * Docker's defaults.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void containersWhenDaemonRestartsWithoutLiveRestoreFollowTheirRestartPolicy(boolean crashes) {
		assertThat(lab.engine("node3").get("/info").json().path("LiveRestoreEnabled").asBoolean()).isFalse();
		String run = "run -d --stop-signal KILL -e constraint:node==node3 --name ";
		OverlayLab.docker(run + "returns --restart unless-stopped busybox sleep 1000");
		OverlayLab.docker(run + "stays busybox sleep 1000");
		OverlayLab.docker(run + "stopped --restart unless-stopped busybox sleep 1000");
		OverlayLab.docker("stop stopped");

		breaks(crashes ? "kill-engine" : "restart-engine", "node3");
		lab.run("start-engine", "node3");

		awaitWhole();
		await(60).untilAsserted(() -> assertThat(node1.send("GET", "/cluster/containers").json().path("containers"))
			.extracting((row) -> row.path("name").asString() + " " + row.path("state").asString())
			.containsExactlyInAnyOrder("returns running", "stays exited", "stopped exited"));
	}

	private void checkOutage(String failure, String remedy) {
		String on1 = node1.create("dockerInstance", "node1");
		String on3 = node1.create("dockerInstance", "node3");
		await(10).until(() -> node1.listedIds().size() == 2);
		long process = lab.nodePid("node3");
		breaks(failure, "node3");
		for (LabNode node : lab.nodes()) {
			Answer inspected = node.action("inspect-container", "id", on3);
			assertThat(inspected.status()).as(inspected.toString()).isIn(502, 504);
			assertThat(inspected.error()).contains("node3");
			Answer list = node.list();
			assertThat(list.status()).isEqualTo(207);
			assertThat(list.json().path("complete").asBoolean(true)).isFalse();
			assertThat(list.body().findValuesAsString("Id")).contains(on1).doesNotContain(on3);
			assertThat(list.json().path("nodes").get(2).path("error").asString()).contains("node3");
			await(60).until(() -> node.stateOf("node3").equals("engine-down"));
			assertThat(node.isReady()).isTrue();
		}
		Answer late = node1.action("inspect-container", "id", on3);
		assertThat(late.status()).as("nobody waits for a daemon that is down: " + late).isEqualTo(502);
		Answer created = node3.action("create-container", "template", "test", "instances", 4);
		assertThat(created.status()).as(created.toString()).isEqualTo(200);
		lab.run(remedy, "node3");
		await(30).untilAsserted(() -> {
			assertThat(node1.list().json().path("complete").asBoolean()).isTrue();
			assertThat(node1.action("start-container", "id", on3).status()).isEqualTo(200);
		});
		String later = lab.engine("node3").create("later");
		await(30)
			.until(() -> node1.action("inspect-container", "id", "later").body().path("Id").asString().equals(later));
		await(30).until(() -> node1.stateOf("node3").equals("up"));
		assertThat(lab.nodePid("node3")).isEqualTo(process);
	}

	@Test
	@Tag("release-load")
	void requestsWhenOneDaemonHangsDoNotSlowDownOthers() throws Exception {
		String on1 = node1.create("dockerInstance", "node1");
		String on2 = node1.create("dockerInstance", "node2");
		String on3 = node1.create("dockerInstance", "node3");
		await(10).until(() -> node1.listedIds().size() == 3);
		breaks("hang-engine", "node3");
		Thread storm = Thread.ofVirtual().unstarted(() -> {
			List<Answer> slow = atOnce(200, (i) -> node1.action("inspect-container", "id", on3));
			assertThat(slow).allSatisfy((answer) -> {
				assertThat(answer.status()).isIn(502, 503, 504);
				assertThat(answer.status() != 503 || !answer.header("Retry-After").isEmpty()).isTrue();
				assertThat(answer.time()).isLessThan(Duration.ofSeconds(20));
			});
		});
		Throwable[] failure = new Throwable[1];
		storm.setUncaughtExceptionHandler((thread, ex) -> failure[0] = ex);
		storm.start();
		Map<String, List<Duration>> times = new HashMap<>();
		while (storm.isAlive()) {
			for (LabNode node : List.of(node1, node2)) {
				for (String id : List.of(on1, on2)) {
					Answer answer = node.action("inspect-container", "id", id);
					assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
					times.computeIfAbsent(node.name() + " " + id, (call) -> new ArrayList<>()).add(answer.time());
				}
			}
		}
		storm.join();
		assertThat(failure[0]).isNull();
		assertThat(times).hasSize(4).allSatisfy((call, all) -> {
			assertThat(all).as(call).hasSizeGreaterThan(2);
			// most are far from the deadline that the calls to node3 run into
			Duration median = all.stream().sorted().toList().get(all.size() / 2);
			assertThat(median).as(call).isLessThan(Duration.ofSeconds(2));
		});
	}

}
