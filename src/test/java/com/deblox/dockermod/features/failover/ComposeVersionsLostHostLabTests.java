package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Each version of compose stops, renames and creates in another order. All of them deploy
 * during one network outage of a host.
 */
@Tag("release-outages")
class ComposeVersionsLostHostLabTests extends LabTests {

	private static final String LOST = "node3";

	private static final Path NEWEST = Path.of("/var/cache/dockermod-lab/compose/bin/docker-compose");

	private static final Map<String, String> PROGRAMS = Map.of("v1", "docker-compose", "v2", "docker compose", "v5",
			NEWEST.toString());

	private static final String ON_LOST = "environment: ['constraint:node==~node3']";

	/** The cache has a volume on the lost host, so that no deploy can succeed. */
	private static final String TIED = """
			cache: {<<: *idle, volumes: [/data], %s},
			  web: {<<: *idle, environment: ['constraint:node==node2', V=VERSION]},
			  proxy: {<<: *idle, environment: ['constraint:node==node1'], depends_on: DEPENDENCY},
			  paused: {<<: *idle, environment: ['constraint:node==node1']}""".formatted(ON_LOST);

	private static final String WEB = "web: {<<: *idle, environment: ['constraint:node==node2', V=VERSION]";

	private static final String NAMED = ": {<<: *idle, container_name: PROJECT-job, depends_on: [web], " + ON_LOST
			+ "}";

	private static final String BEFORE = WEB + "}, worker" + NAMED + ", dropped: {<<: *idle, " + ON_LOST
			+ "}, site: {<<: *idle, container_name: PROJECT-site, " + ON_LOST + "}";

	/** One name passes to a new service, and one to a service that runs. */
	private static final String AFTER = WEB + ", container_name: PROJECT-site}, jobs" + NAMED;

	/** This deploy fails only after compose has replaced the other containers. */
	private static final String PINNED = AFTER
			+ ", pinned: {<<: *idle, depends_on: [web, jobs], environment: ['constraint:node==node3']}";

	private final Path folder;

	ComposeVersionsLostHostLabTests(@TempDir Path folder) {
		this.folder = folder;
	}

	@AfterEach
	void clear() {
		repair();
		OverlayLab.clear();
	}

	@Test
	void upWhenAHostIsCutOffDeploysOrLeavesTheServicesRunning() {
		List<String> versions = Files.isExecutable(NEWEST) ? List.of("v1", "v2", "v5") : List.of("v1", "v2");
		each(versions, (version) -> {
			done(compose(version + "tied", TIED, 1, "up -d"));
			done(compose(version + "free", BEFORE, 1, "up -d"));
			assertThat(running(version + "tied", LOST)).hasSize(1);
			assertThat(running(version + "free", LOST)).hasSize(3);
		});
		breaks("cut", LOST);
		each(versions, (version) -> {
			refuses(version + "tied");
			deploys(version + "free");
		});
		lab.run("heal", LOST);
		awaitWhole();
		each(versions, (version) -> {
			String project = version + "free";
			await(60)
				.untilAsserted(() -> assertThat(running(project, LOST)).singleElement().asString().contains("dropped"));
			done(compose(project, AFTER, 4, "up -d --remove-orphans"));
			assertThat(running(project, "node1", "node2", LOST)).hasSize(2);
		});
		assumeTrue(versions.contains("v5"),
				"Only compose 1.29 and 2 have passed. For compose 5, put micromamba on the PATH");
	}

	private void refuses(String project) throws IOException {
		done(compose(project, TIED, 1, "stop paused"));
		List<String> before = running(project, "node1", "node2");
		assertThat(before).hasSize(2);
		assertRefused(compose(project, TIED, 2, "up -d"));
		assertThat(running(project, "node1", "node2")).as("a new version").isEqualTo(before);
		// compose 1 never replaces a network
		if (!project.startsWith("v1")) {
			assertRefused(compose(project, TIED, 3, "up -d"));
			assertThat(running(project, "node1", "node2")).as("a new network").isEqualTo(before);
		}
		assertThat(done(compose(project, TIED, 1, "ps"))).contains("proxy");
		done(compose(project, TIED, 1, "logs web"));
		done(compose(project, TIED, 1, "stop"));
		assertThat(running(project, "node1", "node2")).isEmpty();
	}

	private void deploys(String project) throws IOException {
		done(compose(project, AFTER, 2, "up -d --remove-orphans"));
		List<String> before = running(project, "node1", "node2");
		assertThat(before).hasSize(2);
		Docker up = compose(project, PINNED, 4, "up -d");
		assertThat(up.output()).contains("No node can take", LOST);
		assertThat(running(project, "node1", "node2")).hasSize(2).isNotEqualTo(before);
	}

	private static void assertRefused(Docker up) {
		assertThat(up.exit()).as(up.output()).isNotZero();
		assertThat(up.output()).contains("is on node3", "has an anonymous volume");
	}

	/** The revision 3 also changes the network. */
	private Docker compose(String project, String services, int revision, String words) throws IOException {
		String version = project.substring(0, 2);
		Path file = Files.writeString(this.folder.resolve(project + ".yaml"),
				"""
						x-idle: &idle {image: busybox, command: sleep 10000, stop_signal: SIGKILL}
						services: {%s}
						networks: {default: {labels: {dockermod.placement: spread%s}}}
						""".formatted(services, (revision == 3) ? ", tier: new" : "")
					.replace("DEPENDENCY",
							version.equals("v1") ? "[web]" : "{web: {condition: service_started, restart: true}}")
					.replace("PROJECT", project)
					.replace("VERSION", String.valueOf(revision)));
		List<String> command = new ArrayList<>(List.of(String.valueOf(PROGRAMS.get(version)).split(" ", -1)));
		command.addAll(List.of("-p", project, "-f", file.toString()));
		command.addAll(List.of(words.split(" ", -1)));
		if (version.equals("v1") && words.startsWith("up")) {
			// without this, compose 1 crashes in each recreate on current Docker versions
			command.add("--renew-anon-volumes");
		}
		return Docker.other(lab.socket("node1"), command.toArray(String[]::new));
	}

	/** Asks the daemons for the id, the name and the networks of each container. */
	private static List<String> running(String project, String... hosts) {
		return Stream.of(hosts)
			.flatMap((host) -> lab.engine(host).get("/containers/json").json().valueStream())
			.filter((one) -> one.at("/Labels/com.docker.compose.project").asString("").equals(project))
			.map((one) -> one.path("Id") + " " + one.path("Names") + " "
					+ one.at("/NetworkSettings/Networks").propertyNames())
			.sorted()
			.toList();
	}

	private static void each(List<String> versions, Part part) {
		atOnce(versions.size(), (i) -> {
			part.run(versions.get(i));
			return i;
		});
	}

	private interface Part {

		void run(String version) throws IOException;

	}

}
