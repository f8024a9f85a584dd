package com.deblox.dockermod.features.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The projects of a release keep their schedules, runs and logs in an upgrade, and come
 * back from that release's backups when their host dies.
 */
@Tag("release-upgrade")
class RecoveryUpgradeLabTests extends AbstractUpgradeLabTests {

	private static final String NOTES = """
			services:
			  db:
			    image: busybox
			    command: [sh, -c, 'echo started VERSION; sleep 100000']
			    stop_signal: KILL
			    healthcheck: {test: 'true', interval: 1s}
			    volumes: ['data:/d']
			volumes: {data: {}}
			""";

	private static final String REPORTS = """
			services:
			  job:
			    image: busybox
			    command: [sh, -c, 'hostname | tee -a /d/rows']
			    volumes: ['data:/d']
			    labels: {dockermod.schedule: '* * * * *'}
			volumes: {data: {}}
			""";

	@TempDir
	private Path home;

	@Test
	void jobsAndLogsOutlastTheUpgradeAndOldBackupsRecoverAHost() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		Path old = build("59082e28");
		install(old);
		DeployLab reports = deploy(old, "reports", REPORTS);
		deploy(old, "notes", NOTES.replace("VERSION", "one"));
		DeployLab notes = deploy(old, "notes", NOTES.replace("VERSION", "two"));
		DeployLab.docker("exec", "notes-db-1", "sh", "-c", "echo rows >/d/rows");
		JsonNode first = awaitRunOn("node3", List.of());
		String row = reports.run("logs", first.path("name").asString()).strip();
		assertThat(row).isNotEmpty();
		assertThat(
				shell("RESTIC_PASSWORD=test $0 backups setup repository --directory . && $0 backups run --directory .",
						commandOf(old)))
			.contains("2 of 2 backups are complete");

		upgradeAll();
		assertThat(runs()).anySatisfy((run) -> assertThat(run.properties()).containsAll(first.properties()));
		assertThat(reports.run("logs", first.path("name").asString())).contains(row);
		assertThat(notes.run("logs", "--replaced", "notes")).contains("started one");
		awaitRunOn("node3", runs().toList());

		breaks("kill-host", "node3");
		await(90).until(() -> Stream.of(node1, node2).allMatch((node) -> node.stateOf("node3").equals("lost")));
		shell("RESTIC_PASSWORD=test RESTIC_REPOSITORY=repository $0 nodes recover node3 --successor node2 --yes",
				"dockermod");
		assertThat(DeployLab.docker("exec", "notes-db-1", "cat", "/d/rows")).isEqualTo("rows");
		assertThat(reports.run("run", "-p", "reports", "job", "cat", "/d/rows")).contains(row);
		awaitRunOn("node2", List.of());
		repair();
		assertThat(notes.deploy("--from-checkout", "--pull", "never")).containsPattern("db +keep");
	}

	@Test
	void hostThatWasLostBeforeTheUpgradeComesBackFromAnOldHourlyBackup() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		Path old = build(Released.latest());
		install(old);
		deploy(old, "notes", NOTES.replace("    volumes:", "    labels: {dockermod.backup: live}\n    volumes:"));
		DeployLab.docker("exec", "notes-db-1", "sh", "-c", "echo night >/d/rows");
		shell("RESTIC_PASSWORD=test $0 backups setup repository --directory . && $0 backups run --directory .",
				commandOf(old));
		DeployLab.docker("exec", "notes-db-1", "sh", "-c", "echo hour >/d/rows");
		shell("$0 backups run --hourly --directory .", commandOf(old));
		breaks("kill-host", "node3");
		awaitLossOfNotes();

		Stream.of(node1, node2).forEach(this::upgradeWithoutTheOthers);
		awaitLossOfNotes();
		shell("RESTIC_PASSWORD=test RESTIC_REPOSITORY=repository $0 nodes recover node3 --yes", "dockermod");
		assertThat(DeployLab.docker("exec", "notes-db-1", "cat", "/d/rows")).isEqualTo("hour");
	}

	private static void awaitLossOfNotes() {
		await(150).untilAsserted(() -> assertThat(List.of(node1, node2)).allSatisfy((node) -> {
			assertThat(Lab.NODES).map(node::stateOf).containsExactly("up", "up", "lost");
			assertThat(node.send("GET", "/cluster/losses").text()).contains("notes_data");
		}));
	}

	private static String commandOf(Path build) {
		return System.getProperty("java.home") + "/bin/java -XX:TieredStopAtLevel=1 -jar " + build + "/dockermod.jar";
	}

	private DeployLab deploy(Path release, String name, String compose) throws IOException {
		DeployLab project = new DeployLab(this.home.resolve(name), node1);
		project.write("compose.yaml", compose);
		command(release, project.words("--from-checkout", "--pull", "never", "--on", "node3"));
		return project;
	}

	private static JsonNode awaitRunOn(String host, List<JsonNode> known) {
		List<JsonNode> names = known.stream().map((run) -> run.path("name")).toList();
		return await(180).until(() -> runs()
			.filter((run) -> run.path("state").asString().equals("succeeded")
					&& run.path("by").asString().equals("schedule")
					&& run.path("dockerInstance").asString().equals(host) && !names.contains(run.path("name")))
			.toList(), (found) -> !found.isEmpty()).getFirst();
	}

	private static Stream<JsonNode> runs() {
		return node1.send("GET", "/cluster/projects/reports/runs").json().path("runs").valueStream();
	}

	private String shell(String script, String command) {
		return lab.run("shell", "node1", "bash", "-ec", "cd " + this.home + "; " + script, command);
	}

}
