package com.deblox.dockermod.features.helpers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The daemon crashes while a change stops a container. Docker alone would not run that
 * container again.
 */
@Tag("release-faults")
class OrphanProcessesLabTests extends LabTests {

	private static final String NAME = "shop-db-1";

	private static final String PROJECT = """
			name: shop
			services:
			  db:
			    image: busybox
			    command: [sh, -c, 'trap "echo bye; sleep 1000" TERM; sleep 54321 & wait']
			    stop_grace_period: 5s
			    restart: always
			    healthcheck: {test: 'true', interval: 1ms}
			    environment: [V=VERSION]
			    volumes: ['data:/data']
			volumes:
			  data:
			""";

	private final LabDaemon engine = lab.engine("node1");

	@TempDir
	Path folder;

	private String id;

	private long pid;

	@BeforeEach
	void begin() throws IOException {
		write("1");
		Dockermod first = Dockermod.run(node1, words("deploy"));
		assertThat(first.status()).as(first.toString()).isZero();
		this.id = inspect().path("Id").asString();
		this.pid = inspect().at("/State/Pid").asLong();
		write("2");
	}

	@AfterEach
	void clean() {
		repair();
		Dockermod.run(node1, "projects", "remove", "shop");
		this.engine.clear();
		node1.send("DELETE", "/cluster/projects/shop/files?node=node1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "deploy", "update", "backup" })
	void crashWhileContainerdDeletesTheTaskBringsTheContainerBack(String change) {
		crashAtTheEndOfTheTask();
		checkRecovery(Dockermod.run(node1, words(change)));
	}

	/** The crash most likely hits a health check, too, which then holds up the exit. */
	@ParameterizedTest
	@ValueSource(strings = { "deploy", "update", "backup" })
	void crashWhileTheProgramShutsDownBringsTheContainerBack(String change) {
		ProcessHandle daemon = ProcessHandle.of(lab.enginePid("node1")).orElseThrow();
		CompletableFuture<Dockermod> command = CompletableFuture.supplyAsync(() -> Dockermod.run(node1, words(change)));
		await(60).until(() -> this.engine.get("/containers/" + this.id + "/logs?stdout=1").text().contains("bye"));
		daemon.destroyForcibly();
		checkRecovery(command.join());
	}

	private void write(String version) throws IOException {
		Path project = Files.createDirectories(this.folder.resolve("shop"));
		Files.writeString(project.resolve("compose.yaml"), PROJECT.replace("VERSION", version));
	}

	private String[] words(String change) {
		return switch (change) {
			case "deploy" -> new String[] { change, "--project-directory", this.folder + "/shop" };
			case "update" -> new String[] { change, "--keep-image", "-e", "V=2", NAME };
			default -> new String[] { "backups", "create", "shop", "--stop", "-o", this.folder + "/shop.tar" };
		};
	}

	/** Gives runc a hook, which lasts until containerd has lost its client. */
	private void crashAtTheEndOfTheTask() {
		Path file = lab.folder().resolve("node1/run/docker/runtime-runc/moby/" + this.id + "/state.json");
		JsonNode state = Http.JSON.readTree(file);
		ObjectNode hook = state.withObject("/config/Hooks").putArray("poststop").addObject().put("path", "/bin/sh");
		hook.putArray("args").add("sh").add("-c").add("kill -KILL " + lab.enginePid("node1") + "; sleep 2");
		Http.JSON.writeValue(file, state);
	}

	private void checkRecovery(Dockermod change) {
		assertThat(change.status()).as(change.toString()).isNotZero();
		await(30).alias(change.toString()).until(() -> !node1.stateOf("node1").equals("up"));
		breaks("start-engine", "node1");
		await(120).during(Duration.ofSeconds(5)).ignoreExceptions().untilAsserted(() -> {
			assertThat(this.engine.ids()).containsExactly(this.id);
			JsonNode container = inspect();
			assertThat(container.at("/State/Health/Status").asString("")).as(container.toString()).isEqualTo("healthy");
			assertThat(container.at("/HostConfig/RestartPolicy/Name").asString("")).isEqualTo("always");
			assertThat(processes()).containsExactly(container.at("/State/Pid").asLong()).doesNotContain(this.pid);
			// The end of the old task can count as one.
			assertThat(container.path("RestartCount").asInt()).isLessThan(2);
		});
	}

	private JsonNode inspect() {
		return this.engine.get("/containers/" + NAME + "/json").json();
	}

	private static List<Long> processes() {
		return ProcessHandle.allProcesses()
			.filter((one) -> one.info().arguments().stream().flatMap(Stream::of).anyMatch("54321"::equals))
			.flatMap((sleep) -> sleep.parent().stream())
			.map(ProcessHandle::pid)
			.toList();
	}

}
