package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real compose deploys projects that span hosts, while one of the hosts is unavailable.
 */
@Tag("release-outages")
class ComposeLostHostLabTests extends LabTests {

	private static final String LOST = "node3";

	private static final String ON_LOST = "environment: ['constraint:node==~node3', 'V=VERSION']";

	private static final String WEB = "web: {<<: *idle, environment: ['constraint:node==node2', 'V=VERSION']}";

	private static final String REPLICAS = "web: {<<: *idle, scale: 3, environment: [V=VERSION]}";

	private static final String NAMED = WEB + ", job: {<<: *idle, container_name: PROJECT-job, " + ON_LOST + "}";

	/** This version of a project also has {@link #PINNED}. */
	private static final int NEEDS_LOST = 4;

	private static final String PINNED = ", pin: {<<: *idle, depends_on: [web, job], "
			+ "environment: ['constraint:node==node3']}";

	/** The services of each project. */
	private static final Map<String, String> PROJECTS = Map
		.of("replicas", REPLICAS, "personal", NAMED, "paged", NAMED, "ended", NAMED, "data", """
				db: {<<: *idle, volumes: [/data], %s}, %s, front: {<<: *idle, environment: ['constraint:node==node1'],
				  depends_on: {web: {condition: service_started, restart: true}}}""".formatted(ON_LOST, WEB),
				"homeless", REPLICAS + ", proxy: {<<: *idle, ports: ['18093:80'], "
						+ "environment: ['reschedule:on-node-failure-or-split', V=VERSION]}");

	private final Path folder;

	ComposeLostHostLabTests(@TempDir Path folder) {
		this.folder = folder;
	}

	@AfterEach
	void clear() {
		repair();
		node1.send("DELETE", "/cluster/projects/paged/files?node=node1");
		OverlayLab.clear();
	}

	@Test
	void upWhenAHostIsCutOffDeploysOnTheOthersOrLeavesAllRunning() throws IOException {
		Person ann = Person.of(node1, this.folder, "ann", "user");
		for (String project : List.of("replicas", "ended", "data")) {
			done(up(project, 1));
		}
		done(lab.docker(LOST, command("homeless", 1, "up", "-d")));
		done(ann.docker(node1, command("personal", 1, "up", "-d")));
		upInBrowser(1);
		PROJECTS.keySet().forEach((project) -> assertThat(listed(project, LOST)).as(project).isNotEmpty());
		List<String> data = listed("data", "node1", "node2");

		// the first two start before the nodes notice the loss
		breaks("cut", LOST);
		List<Docker> early = atOnce(2, (i) -> up((i == 0) ? "replicas" : "data", 2));
		assertThat(listed("data", "node1", "node2")).isEqualTo(data);
		assertThat(early.getLast().output()).contains("data-db-1 is on node3", "has an anonymous volume");
		done(early.getFirst());
		done(ann.docker(node1, command("personal", 2, "up", "-d")));
		upInBrowser(2);
		done(lab.docker("node1", command("ended", 1, "down")));
		done(up("ended", 2));
		await(120).until(() -> listed("homeless", "node1", "node2").size() == 3);
		await(120).untilAsserted(() -> done(up("homeless", 2)));
		Map<String, Integer> sizes = Map.of("replicas", 3, "personal", 2, "paged", 2, "ended", 2, "homeless", 4);
		sizes.forEach((project, size) -> assertRuns(project, size, 2));
		assertThat(ann.docker(node1, command("personal", NEEDS_LOST, "up", "-d")).output()).contains("run again");
		assertRuns("personal", 2, NEEDS_LOST);

		lab.run("heal", LOST);
		awaitWhole();
		await(60).untilAsserted(() -> assertThat(MoveLab.containers(LOST)).containsExactly("data-db-1"));
		await(60).until(() -> lab.engine(LOST).get("/networks/ended_default").status() == 404);
		for (String project : List.of("replicas", "ended")) {
			List<String> before = listed(project, "node1", "node2");
			done(up(project, 2));
			assertThat(listed(project, "node1", "node2", LOST)).isEqualTo(before);
			done(lab.docker("node1", command(project, 2, "down")));
		}
		done(up("data", 2));
	}

	@Test
	void upWhenADaemonIsDownDeploysOnTheOtherHosts() throws IOException {
		done(up("ended", 1));
		assertThat(listed("ended", LOST)).hasSize(1);
		breaks("kill-engine", LOST);
		done(up("ended", 2));
		assertRuns("ended", 2, 2);
		done(lab.docker("node1", command("ended", 2, "down")));
		done(up("ended", 3));
		lab.run("start-engine", LOST);
		await(60).until(() -> listed("ended", LOST).isEmpty());
		assertRuns("ended", 2, 3);
	}

	private Docker up(String project, int version) throws IOException {
		return lab.docker("node1", command(project, version, "up", "-d"));
	}

	private void upInBrowser(int version) throws IOException {
		if (!Lab.hasLandlock()) {
			// the web UI has no compose on this kernel
			done(up("paged", version));
			return;
		}
		ObjectNode draft = JsonMapper.shared().createObjectNode();
		draft.putObject("files").put("compose.yaml", file("paged", version));
		JsonNode versions = node1.send("GET", "/cluster/projects/paged/files?node=node1").json().path("versions");
		if (versions.isObject()) {
			draft.set("versions", versions);
		}
		assertThat(node1.send("POST", "/cluster/projects/paged/up?node=node1", draft.toString()).text())
			.contains("{\"done\":true}");
	}

	private String[] command(String project, int version, String... words) throws IOException {
		Path file = Files.writeString(this.folder.resolve(project + ".yaml"), file(project, version));
		return Stream.concat(Stream.of("compose", "-p", project, "-f", file.toString()), Stream.of(words))
			.toArray(String[]::new);
	}

	private static String file(String project, int version) {
		return """
				x-idle: &idle {image: busybox, command: sleep 10000, stop_signal: KILL}
				services: {%s}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(PROJECTS.get(project) + ((version == NEEDS_LOST) ? PINNED : ""))
			.replace("PROJECT", project)
			.replace("VERSION", String.valueOf(version));
	}

	private static void assertRuns(String project, int size, int version) {
		assertThat(listed(project, "node1", "node2")).as(project)
			.hasSize(size)
			.allSatisfy((container) -> assertThat(container).contains(" running ", "V=" + version));
	}

	/** Asks the daemons for the id, the state and the environment of each container. */
	private static List<String> listed(String project, String... hosts) {
		return Stream.of(hosts)
			.map(lab::engine)
			.flatMap((engine) -> engine.ids().stream().map((id) -> engine.get("/containers/" + id + "/json").json()))
			.filter((one) -> one.at("/Config/Labels/com.docker.compose.project").asString("").equals(project))
			.map((one) -> one.path("Id") + " " + one.at("/State/Status").asString("") + " " + one.at("/Config/Env"))
			.sorted()
			.toList();
	}

}
