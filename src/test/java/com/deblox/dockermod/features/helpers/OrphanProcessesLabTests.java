package com.deblox.dockermod.features.helpers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The daemon crashes while containerd deletes the task of a container that a change has
 * stopped. Docker alone cannot start that container again.
 */
@Tag("release-faults")
class OrphanProcessesLabTests extends LabTests {

	private static final String NAME = "shop-db-1";

	private static final String PROJECT = """
			name: shop
			services:
			  db:
			    image: busybox
			    command: [sleep, '54321']
			    stop_signal: SIGKILL
			    restart: always
			    healthcheck: {test: 'true', interval: 1s}
			    environment: [V=VERSION]
			    volumes: ['data:/data']
			volumes:
			  data:
			""";

	private final LabDaemon engine = lab.engine("node1");

	@TempDir
	Path folder;

	private String id;

	@BeforeEach
	void begin() throws IOException {
		Dockermod first = deploy("1");
		assertThat(first.status()).as(first.toString()).isZero();
		this.id = inspect().path("Id").asString();
		crashAtTheEndOfTheTask();
	}

	@AfterEach
	void clean() {
		repair();
		Dockermod.run(node1, "projects", "remove", "shop");
		this.engine.clear();
		node1.send("DELETE", "/cluster/projects/shop/files?node=node1");
	}

	@Test
	void deployBringsTheOldContainerBack() throws IOException {
		checkRecovery(deploy("2"));
	}

	@Test
	void updateBringsTheOldContainerBack() {
		checkRecovery(Dockermod.run(node1, "update", "--keep-image", "-e", "V=2", NAME));
	}

	@Test
	void backupStartsTheContainerAgain() {
		checkRecovery(
				Dockermod.run(node1, "backup", "shop", "--stop", "-o", this.folder.resolve("shop.tar").toString()));
	}

	private Dockermod deploy(String version) throws IOException {
		Path project = Files.createDirectories(this.folder.resolve("shop"));
		Files.writeString(project.resolve("compose.yaml"), PROJECT.replace("VERSION", version));
		return Dockermod.run(node1, "deploy", "--project-directory", project.toString());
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
		await(90).ignoreExceptions().untilAsserted(() -> {
			assertThat(this.engine.ids()).containsExactly(this.id);
			JsonNode container = inspect();
			assertThat(container.at("/State/Health/Status").asString("")).as(container.toString()).isEqualTo("healthy");
			assertThat(container.at("/HostConfig/RestartPolicy/Name").asString("")).isEqualTo("always");
			assertThat(processes()).containsExactly(container.at("/State/Pid").asLong());
		});
	}

	private JsonNode inspect() {
		return this.engine.get("/containers/" + NAME + "/json").json();
	}

	private static List<Long> processes() {
		return ProcessHandle.allProcesses()
			.filter((one) -> one.info().arguments().stream().flatMap(Stream::of).anyMatch("54321"::equals))
			.map(ProcessHandle::pid)
			.toList();
	}

}
