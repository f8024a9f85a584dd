package com.deblox.dockermod.features.updates;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Twenty updates of two services on three hosts, five of them with a bad image. A node, a
 * daemon or the client is killed at a random moment of each. {@code DOCKERMOD_SEED}
 * repeats a run.
 */
@Tag("release-faults")
class UpdateCrashLabTests extends LabTests {

	private static final int UPDATES = 20;

	private static final List<String> BAD = List.of("exit 1", "no-such-program", "sleep 2; exit 3", "exit 0",
			"trap 'exit 0' TERM; sleep 100000 & wait");

	/**
	 * Without live-restore, as on node3, only a policy lets a container outlast its
	 * daemon.
	 */
	private static final Map<String, String> POLICIES = Map.of("node1", "no", "node2", "always", "node3",
			"unless-stopped");

	private static final List<String> SERVICES = List.of("shop", "blog");

	private static final Logger logger = LoggerFactory.getLogger(UpdateCrashLabTests.class);

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		Releases.clear(lab);
	}

	@Test
	@Timeout(value = 1, unit = TimeUnit.HOURS)
	void updatesThatCrashesInterruptLeaveOneRunningVersion() throws Exception {
		long seed = Long
			.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", Long.toString(System.currentTimeMillis())));
		logger.warn("DOCKERMOD_SEED={}", seed);
		Random random = new Random(seed);
		List<Releases> releases = SERVICES.stream().map(UpdateCrashLabTests::begin).toList();
		List<String> scripts = new ArrayList<>(BAD);
		scripts.addAll(Collections.nCopies(UPDATES - BAD.size(), Releases.SERVER));
		Collections.shuffle(scripts, random);
		for (int i = 0; i < UPDATES; i++) {
			boolean isBad = BAD.contains(scripts.get(i));
			String service = SERVICES.get(i % 2);
			releases.get(i % 2).publish((isBad ? "bad" : "good") + i, scripts.get(i));
			String crash = updateAndCrash(service, isBad ? "node1" : Lab.NODES.get(random.nextInt(3)), random);
			await(180).alias("seed " + seed + ", update " + i + ", " + crash)
				.pollInterval(Duration.ofMillis(500))
				.ignoreExceptions()
				.untilAsserted(() -> lab.engines().forEach(UpdateCrashLabTests::checkOneRuns));
			logger.warn("Update {} ({}), {}: {}", i, isBad ? "bad" : "good", crash, versions(service));
		}
		for (int i = 0; i < SERVICES.size(); i++) {
			releases.get(i).publish("last", Releases.SERVER);
			Dockermod update = Dockermod.run(node2, "update", "-f", "label=" + SERVICES.get(i));
			assertThat(versions(SERVICES.get(i))).as(update.toString()).containsOnly("last");
			for (String node : Lab.NODES) {
				assertThat(lab.docker(node, "exec", SERVICES.get(i) + "-" + node, "ls", "/data").output())
					.contains("kept");
			}
		}
	}

	private static Releases begin(String service) {
		Releases releases = new Releases(lab, "crash/" + service);
		releases.publish("first", Releases.SERVER);
		POLICIES.forEach((node, policy) -> {
			Docker run = lab.docker(node, "run", "-d", "--name", service + "-" + node, "-l", service, "-v", "/data",
					"--restart", policy, "-e", "constraint:node==" + node, releases.image());
			assertThat(lab.docker(node, "exec", service + "-" + node, "touch", "/data/kept").exit()).as(run.output())
				.isZero();
		});
		return releases;
	}

	/**
	 * The random time starts when the host has both containers, so that the crash hits
	 * the update.
	 */
	private String updateAndCrash(String service, String host, Random random) throws Exception {
		LabNode asked = lab.nodes().get(random.nextInt(3));
		String victim = List.of("caller", "asked node", "node", "node", "daemon", "daemon").get(random.nextInt(6));
		int delay = random.nextInt(random.nextBoolean() ? 800 : 2500);
		String hit = victim.equals("asked node") ? asked.name() : host;
		long pid = victim.equals("daemon") ? lab.enginePid(hit) : lab.nodePid(hit);
		Set<String> before = lab.engine(host).ids();
		Path errors = this.folder.resolve("err");
		Process caller = Dockermod.start(asked, this.folder.resolve("out"), errors, "update", "-f", "label=" + service);
		try {
			await(120).until(() -> !caller.isAlive() || !lab.engine(host).ids().equals(before));
			Thread.sleep(delay);
			ProcessHandle.of(victim.equals("caller") ? caller.pid() : pid).ifPresent(ProcessHandle::destroyForcibly);
			assertThat(caller.waitFor(3, TimeUnit.MINUTES)).as("the caller gets an answer").isTrue();
		}
		finally {
			caller.destroyForcibly();
			if (!victim.equals("caller")) {
				lab.run(victim.equals("daemon") ? "kill-engine" : "kill", hit);
				lab.run(victim.equals("daemon") ? "start-engine" : "start", hit);
			}
		}
		awaitWhole();
		return "killed the " + victim + " after " + delay + " ms on " + host + " (" + Files.readString(errors).strip()
				+ ")";
	}

	private static void checkOneRuns(LabDaemon engine) {
		assertThat(engine.ids()).hasSameSizeAs(SERVICES);
		for (String service : SERVICES) {
			JsonNode container = inspect(engine, service);
			assertThat(container.at("/State/Status").asString("")).as(container.toString()).isEqualTo("running");
			assertThat(container.at("/State/Health/Status").asString("")).isEqualTo("healthy");
			assertThat(container.at("/NetworkSettings/Networks/bridge/IPAddress").asString("")).isNotEmpty();
			assertThat(container.at("/Config/Labels/version").asString("")).doesNotStartWith("bad");
			assertThat(container.at("/HostConfig/RestartPolicy/Name").asString(""))
				.isEqualTo(POLICIES.get(engine.name()));
		}
	}

	private static List<String> versions(String service) {
		return lab.engines()
			.stream()
			.map((engine) -> inspect(engine, service).at("/Config/Labels/version").asString(""))
			.toList();
	}

	private static JsonNode inspect(LabDaemon engine, String service) {
		return engine.get("/containers/" + service + "-" + engine.name() + "/json").json();
	}

}
