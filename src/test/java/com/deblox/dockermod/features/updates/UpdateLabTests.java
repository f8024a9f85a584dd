package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An update replaces a container, or leaves it as it was.
 */
class UpdateLabTests extends LabTests {

	/** Stops at once, and is healthy after a second. */
	private static final List<String> SERVICE = List.of("--health-cmd", "true", "--health-interval", "1s", "busybox",
			"sh", "-c", "trap 'exit 0' TERM; echo begun >> /data/log; sleep 1000 & wait");

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

	@Test
	void updateKeepsEverythingElse() {
		docker("node1", "network", "create", "shop");
		run("-v", "/data", "-e", "LEVEL=info", "--label", "team=a", "--network", "shop", "--network-alias", "front",
				"--restart", "unless-stopped", "-p", "18080:80");
		JsonNode before = inspect();
		Answer answer = node2.action("update-container", "id", "web", "env", Map.of("LEVEL", "debug"));
		assertThat(answer.json().path("statusCode").asInt()).as(answer.toString()).isEqualTo(201);
		JsonNode after = inspect();
		assertThat(after.path("Id")).isEqualTo(answer.body().path("Id")).isNotEqualTo(before.path("Id"));
		assertThat(after.path("Config").path("Env").toString()).contains("LEVEL=debug").doesNotContain("LEVEL=info");
		assertThat(after.path("Config").path("Labels").path("team").asString()).isEqualTo("a");
		assertThat(after.path("HostConfig").path("RestartPolicy").path("Name").asString()).isEqualTo("unless-stopped");
		assertThat(after.path("HostConfig").path("PortBindings"))
			.isEqualTo(before.path("HostConfig").path("PortBindings"));
		assertThat(after.path("NetworkSettings").path("Networks").path("shop").path("Aliases").toString())
			.contains("front");
		assertThat(docker("node3", "exec", "web", "cat", "/data/log").lines()).as("the anonymous volume").hasSize(2);
		assertThat(node2.action("update-container", "id", "web").body().path("Id")).as("nothing is newer")
			.isEqualTo(after.path("Id"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"Cmd\": [\"false\"]}", "{\"Cmd\": [\"no-such-program\"]}",
			"{\"Healthcheck\": {\"Test\": [\"CMD\", \"false\"], \"Interval\": 300000000, \"Retries\": 1}}",
			"{\"HostConfig\": {\"Memory\": 1}}", "{\"Image\": \"no-such-image\"}" })
	void updateThatFailsLeavesTheOldContainer(String spec) {
		run("-v", "/data");
		JsonNode before = inspect();
		Answer answer = node1.post("{\"action\": \"update-container\", \"id\": \"web\", \"spec\": " + spec + "}");
		assertThat(answer.status()).as(answer.toString()).isBetween(400, 500);
		JsonNode after = inspect();
		assertThat(after.path("Id")).isEqualTo(before.path("Id"));
		assertThat(after.path("State").path("Running").asBoolean()).isTrue();
		assertThat(after.path("HostConfig")).isEqualTo(before.path("HostConfig"));
		assertThat(idsOfEngines()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "kill", "kill-engine" })
	@Tag("release-outages")
	void updateThatACrashInterruptsLeavesOneContainer(String crash) {
		run("-v", "/data", "--restart", "always", "-e", "constraint:node==node2");
		CompletableFuture<Answer> update = CompletableFuture
			.supplyAsync(() -> node1.action("update-container", "id", "web", "env", Map.of("LEVEL", "debug")));
		await(30).until(() -> idsOfEngines().size() == 2);
		breaks(crash, "node2");
		lab.repair();
		awaitWhole();
		await(60).untilAsserted(() -> assertThat(namesOnNode2()).containsExactly("/web"));
		await(60).until(() -> inspect().path("State").path("Running").asBoolean());
		assertThat(update).succeedsWithin(Duration.ofMinutes(1));
		await(60)
			.until(() -> inspect().path("HostConfig").path("RestartPolicy").path("Name").asString("").equals("always"));
	}

	private static List<String> namesOnNode2() {
		return lab.engine("node2")
			.get("/containers/json?all=1")
			.json()
			.valueStream()
			.map((container) -> container.path("Names").path(0).asString(""))
			.toList();
	}

	@Test
	void composeChangesNothingAfterAnUpdate() throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), """
				services:
				  web:
				    image: busybox
				    command: sleep 1000
				    stop_signal: SIGKILL
				    healthcheck: {test: "true", interval: 1s}
				    configs: [{source: page, target: /etc/page}]
				  side: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, depends_on: [web]}
				configs:
				  page: {content: "hello"}
				""");
		assertThat(lab.compose("node1", this.folder, "-p", "shop", "up", "-d").exit()).isZero();
		// an update finds the file only if the one before has given it a new time
		node3.action("update-container", "id", "shop-web-1", "env", Map.of("LEVEL", "debug"));
		node3.action("update-container", "id", "shop-web-1", "env", Map.of("LEVEL", "info"));
		Answer answer = node3.action("update-container", "id", "shop-web-1", "spec",
				Map.of("HostConfig", Map.of("Memory", 64 << 20)));
		assertThat(answer.json().path("statusCode").asInt()).as(answer.toString()).isEqualTo(201);
		assertThat(docker("node1", "exec", "shop-web-1", "cat", "/etc/page")).as("compose copied it")
			.isEqualTo("hello");
		assertThat(lab.compose("node2", this.folder, "-p", "shop", "up", "-d").exit()).isZero();
		assertThat(docker("node1", "inspect", "-f", "{{.Id}}", "shop-web-1").strip())
			.isEqualTo(answer.body().path("Id").asString());
	}

	@Test
	@Tag("release-variants")
	void containerThatUsesTheNetworkOfAnUpdatedOneFollows() {
		run("-v", "/data");
		docker("node1", "run", "-d", "--name", "side", "--network", "container:web", "--stop-signal", "KILL", "busybox",
				"sleep", "1000");
		Answer answer = node1.action("update-container", "id", "web", "env", Map.of("LEVEL", "debug"));
		assertThat(answer.json().path("statusCode").asInt()).as(answer.toString()).isEqualTo(201);
		assertThat(docker("node1", "inspect", "-f", "{{.HostConfig.NetworkMode}} {{.State.Running}}", "side").strip())
			.isEqualTo("container:" + answer.body().path("Id").asString() + " true");
	}

	@Test
	void userUpdatesWithinTheRightsOfAUser() throws IOException {
		Person alice = Person.of(node1, this.folder, "alice", "user");
		Answer created = alice.send(node1, "POST", "/",
				"""
						{"action": "create-container", "image": "busybox", "name": "web", "overrides": {"Cmd": ["sleep", "1000"],
						 "StopSignal": "SIGKILL", "Healthcheck": {"Test": ["CMD", "true"], "Interval": 500000000}}}
						""");
		assertThat(created.json().path("statusCode").asInt()).as(created.toString()).isEqualTo(201);
		alice.send(node1, "POST", "/", "{\"action\": \"start-container\", \"id\": \"web\"}");
		Answer updated = alice.send(node2, "POST", "/",
				"{\"action\": \"update-container\", \"id\": \"web\", \"env\": {\"A\": \"1\"}}");
		assertThat(updated.json().path("statusCode").asInt()).as(updated.toString()).isEqualTo(201);
		Answer refused = alice.send(node2, "POST", "/", """
				{"action": "update-container", "id": "web", "spec": {"HostConfig": {"Privileged": true}}}
				""");
		assertThat(refused.json().path("statusCode").asInt()).as(refused.toString()).isEqualTo(403);
		assertThat(inspect().path("Id")).isEqualTo(updated.body().path("Id"));
		assertThat(inspect().path("Config").path("Labels").path("dockermod.owner").asString()).isEqualTo("alice");
	}

	private static void run(String... options) {
		List<String> words = new ArrayList<>(List.of("run", "-d", "--name", "web"));
		words.addAll(List.of(options));
		words.addAll(SERVICE);
		docker("node1", words.toArray(String[]::new));
	}

	private static JsonNode inspect() {
		return node3.action("inspect-container", "id", "web").body();
	}

	private static String docker(String node, String... words) {
		Docker docker = lab.docker(node, words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
