package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves empty a host, and cope with a target whose disk is full, or whose daemon crashes.
 */
class MoveHostsLabTests extends LabTests {

	private static final Path VOLUMES = lab.folder().resolve("node2/docker/volumes");

	/**
	 * From 29.3 on, Docker does not take the end of a lost process for that of the new
	 * one.
	 */
	private static final ApiVersion WITHOUT_LOOP = new ApiVersion(1, 54);

	@TempDir
	Path folder;

	private boolean hasSmallDisk;

	@BeforeAll
	static void removeWhatOtherTestsHaveLeft() {
		MoveLab.clear();
	}

	@AfterEach
	void clean() {
		try {
			MoveLab.clear();
		}
		finally {
			if (this.hasSmallDisk) {
				Lab.execute(List.of("umount", "--lazy", VOLUMES.toString()));
			}
		}
	}

	@Test
	@Tag("release-variants")
	void drainWithMoveEmptiesAHost() throws IOException {
		Path shop = MoveLab.project(this.folder, "shop", """
				services:
				  web:
				    image: busybox
				    command: [sh, -c, "echo start >>/data/log; exec sleep 100000"]
				    stop_signal: SIGKILL
				    healthcheck: {test: [CMD, "true"], interval: 500ms}
				    volumes: ["data:/data"]
				    deploy: {replicas: 2}
				volumes:
				  data:
				""");
		MoveLab.onDaemon("node1", "compose --project-directory " + shop + " up -d --wait");
		MoveLab.onDaemon("node1", "create --name resting busybox true");
		MoveLab.run("node1", "unchecked", "-v files:/data", MoveLab.IDLE);
		try {
			Answer drain = node2.send("POST", "/cluster/nodes/node1/drain?move=true");
			JsonNode last = Http.JSON.readTree(drain.text().lines().toList().getLast());
			assertThat(last.path("moved").asInt(0)).as(drain.toString()).isEqualTo(3);
			assertThat(last.path("failed").asInt()).isZero();
		}
		finally {
			Dockermod.run(node2, "nodes", "undrain", "node1");
		}
		assertThat(MoveLab.containers("node1")).isEmpty();
		assertThat(MoveLab.volumes("node1")).isEmpty();
		String home = MoveLab.hostOf("shop-web-1");
		assertThat(MoveLab.hostOf("shop-web-2")).isEqualTo(home);
		assertThat(MoveLab.onDaemon(home, "exec shop-web-2 cat /data/log").lines()).hasSize(4);
		assertThat(state("unchecked")).isEqualTo("running");
		assertThat(state("resting")).isEqualTo("created");
	}

	@Test
	void moveWhenTheDataDoesNotFitIsRefused() {
		smallDisk();
		MoveLab.run("node1", "web", "-v files:/data " + MoveLab.HEALTHY, MoveLab.IDLE);
		MoveLab.onDaemon("node1", "exec web dd if=/dev/urandom of=/data/large bs=1M count=60");
		Answer answer = MoveLab.ask(node3, MoveLab.order("container", "web", "node2"));
		assertThat(answer.status()).as(answer.toString()).isEqualTo(409);
		assertThat(answer.text()).contains("node2");
		MoveLab.checkOnlyOn("node1", List.of("web"), List.of("files"));
	}

	@Test
	@Tag("release-variants")
	void moveWhenTheDiskFillsAfterTheStopIsUndone() {
		smallDisk();
		MoveLab.run("node1", "web", "-v files:/data --restart always " + MoveLab.HEALTHY,
				"trap 'dd if=/dev/urandom of=/data/large bs=1M count=60; exit 0' TERM; sleep 100000 & wait");
		JsonNode status = MoveLab.end(node3, MoveLab.begin(node3, MoveLab.order("container", "web", "node2")));
		assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("undone");
		assertThat(status.path("error").asString()).containsIgnoringCase("space");
		MoveLab.checkOnlyOn("node1", List.of("web"), List.of("files"));
		assertThat(MoveLab.oldVolumes("node2")).isEmpty();
		assertThat(state("web")).isEqualTo("running");
		assertThat(MoveLab.inspect("node1", "web").at("/HostConfig/RestartPolicy/Name").asString()).isEqualTo("always");
		assertThat(MoveLab.folderOf("node1", "files").resolve("large")).hasSize(60 << 20);
	}

	@Test
	@Tag("release-outages")
	void moveWhenTheTargetsDaemonLosesAStartedProcessKeepsOneWriter() throws IOException {
		// the file "hold" keeps the health check, and so the move, from its end
		MoveLab.run("node1", "web",
				"-v files:/data --restart always --health-cmd=test${IFS}!${IFS}-e${IFS}/data/hold"
						+ "||(>/data/checking;sleep${IFS}100000) --health-interval 500ms --health-timeout 10m",
				"echo start >>/data/log; trap 'touch /data/hold; exit 0' TERM; sleep 100000 & wait");
		String id = MoveLab.begin(node3, MoveLab.order("container", "web", "node2"));
		JsonNode copy = await(120).until(() -> MoveLab.inspect("node2", "web"),
				(container) -> container.at("/State/Running").asBoolean(false));
		ProcessHandle process = ProcessHandle.of(copy.at("/State/Pid").asLong()).orElseThrow();
		await(60).until(() -> Files.exists(VOLUMES.resolve("files/_data/checking")));
		killDaemonDuringStart(copy.path("Id").asString());
		Files.delete(VOLUMES.resolve("files/_data/hold"));
		lab.run("start-engine", "node2");

		JsonNode status = MoveLab.end(node3, id);
		assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("moved");
		assertThat(process.isAlive()).isFalse();
		// a daemon that was killed during a health check also loses the next start
		assertThat(MoveLab.onDaemon("node2", "exec web cat /data/log").lines()).hasSize(4);
		JsonNode moved = MoveLab.inspect("node2", "web");
		assertThat(moved.path("RestartCount").asInt()).isZero();
		assertThat(ProcessHandle.allProcesses()
			.filter((other) -> other.info().commandLine().orElse("").contains("touch /data/hold"))
			.map(ProcessHandle::pid)).containsExactly(moved.at("/State/Pid").asLong());
		awaitWhole();
	}

	@Test
	@Tag("release-outages")
	void moveWhenUndoneEndsTheRestartLoopOfALostProcess() throws IOException {
		MoveLab.run("node2", "web", "-v files:/data --restart always", "while usleep 20000; do echo >>/data/log; done");
		killDaemonDuringStart(MoveLab.inspect("node2", "web").path("Id").asString());
		lab.run("start-engine", "node2");
		awaitWhole();
		MoveLab.onDaemon("node2", "start web");
		boolean loops = Objects.requireNonNull(ApiVersion.parse(lab.engine("node2").apiVersion()))
			.compareTo(WITHOUT_LOOP) < 0;
		await(60).until(() -> !loops || MoveLab.inspect("node2", "web").path("RestartCount").asInt() > 0);

		JsonNode status = MoveLab.end(node3, MoveLab.begin(node3, MoveLab.order("container", "web", "node1")));
		assertThat(status.path("state").asString()).as(status.toString()).isEqualTo(loops ? "undone" : "moved");
		if (loops) {
			assertThat(status.path("error").asString()).contains("log");
		}
		String host = loops ? "node2" : "node1";
		assertThat(MoveLab.onDaemon(host, "exec web echo runs")).contains("runs");
		assertThat(MoveLab.inspect(host, "web").path("RestartCount").asInt()).isZero();
	}

	/** Such a daemon has not stored the state of the container. */
	private void killDaemonDuringStart(String id) throws IOException {
		breaks("kill-engine", "node2");
		Path stored = lab.folder().resolve("node2/docker/containers/" + id + "/config.v2.json");
		ObjectNode config = (ObjectNode) Http.JSON.readTree(stored);
		config.put("HasBeenStartedBefore", false).putObject("State");
		Files.writeString(stored, config.toString());
	}

	/** Gives the volumes of the second host 50 MB. */
	private void smallDisk() {
		lab.engine("node2").clear();
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=50m", "tmpfs", VOLUMES.toString()));
		this.hasSmallDisk = true;
	}

	private static String state(String container) {
		return MoveLab.inspect(MoveLab.hostOf(container), container).at("/State/Status").asString();
	}

}
