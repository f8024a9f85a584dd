package com.deblox.dockermod.features.recovery;

import java.io.IOException;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A recovery is not the end: it stays incomplete, or a second host dies. */
class RepeatedRecoveryLabTests extends AbstractDeadHostLabTests {

	@Test
	@Tag("release-outages")
	void secondRecoveryIgnoresTheBackupsOfAReplacedHostThatRunsOnApart() throws IOException {
		deploy(node1, "notes", "node3",
				"services: {db: {IDLE, volumes: ['data:/d'], labels: {dockermod.backup: live}}}\nvolumes: {data: {}}");
		sh("notes-db-1", "echo old >/d/rows");
		run(0, "backups run --hourly");
		lose("cut");
		await(30).until(() -> node1.send("POST", "/cluster/backups/lease?holder=backup,node2,2026-01-01T03:00:00Z,1")
			.json()
			.path("acquired")
			.asBoolean());
		assertThat(run(0, "nodes recover node3 --successor node2 --yes")).contains("A backup is under way");
		sh("notes-db-1", "echo new >/d/rows");
		await(90).until(() -> runOnNode3("nodes").lines().filter((line) -> line.contains(" lost")).count() == 2);
		assertThat(runOnNode3("backups run --hourly")).contains("The cluster has replaced node3").endsWith("status 4");
		assertThat(run(0, "backups run --hourly --unless-done")).doesNotContain("has just saved");
		await(30).untilAsserted(() -> assertThat(problems("replaced-host")).contains("node3", "switch that host off"));
		assertThat(runOnNode3("backups run")).endsWith("status 4");
		assertThat(run(0, "backups -p notes --format {{.Node}},{{.Result}}").lines()).containsExactly("node3,complete",
				"node3,replaced", "node2,complete", "node3,replaced");
		lab.run("kill-host", "node2");
		await(90).until(() -> node1.stateOf("node2").equals("lost"));
		run(0, "nodes recover node2 --yes");
		assertThat(sh("notes-db-1", "cat /d/rows")).isEqualTo("new");
		lab.run("heal", "node3");
		repair();
		run(0, "backups run");
		await(30).untilAsserted(() -> assertThat(problems("replaced-host")).isEmpty());
		assertThat(run(0, "backups -p notes --format {{.Node}},{{.Result}}").lines()).containsExactly("node3,complete",
				"node2,complete", "node3,replaced", "node1,complete");
	}

	@Test
	@Tag("release-outages")
	void repeatedRecoveryFailsUntilEachProjectRunsAndKeepsItsSuccessor() throws IOException {
		String file = "services: {db: {IDLE, volumes: ['data:/d'], %s}}\nvolumes: {data: {}}";
		deploy(node1, "site", "node3", file.formatted("ports: ['18080:80']"));
		deploy(node1, "pinned", "node3",
				file.formatted("ports: ['18081:80'], environment: ['constraint:node==node3']"));
		sh("pinned-db-1", "echo rows >/d/rows");
		run(0, "backups run");
		lose("kill-host");
		MoveLab.onDaemon("node2", "run -d --name seen -p 18080:80 busybox sleep 100000");
		// no list shows the port of a container in the host's network
		MoveLab.onDaemon("node2", "run -d --name unseen --network host busybox httpd -f -p 18081");
		assertThat(run(0, "nodes recover node3 --dry-run")).contains("node1 would take the place");
		assertThat(run(4, "nodes recover node3 --successor node2 --yes")).contains("seen has the port 18080/tcp",
				"--successor node1", "pinned does not run");
		assertThat(run(4, "nodes recover node3 --successor node1 --yes")).contains("node2 keeps the place")
			.containsPattern("site .* node1 +restored")
			.doesNotContain("are back");
		MoveLab.onDaemon("node2", "run --rm -v pinned_data:/d busybox sh -c", "echo later >>/d/rows");
		MoveLab.onDaemon("node2", "rm -f seen unseen");
		assertThat(run(0, "nodes recover node3 --yes")).contains("are back").doesNotContain("different times");
		assertThat(MoveLab.onDaemon("node2", "exec pinned-db-1 cat /d/rows").lines()).containsExactly("rows", "later");
		DeployLab.docker("stop", "pinned-db-1");
		assertThat(run(0, "nodes recover node3 --yes")).doesNotContain("Restoring");
	}

	@Test
	@Tag("release-outages")
	void returnAfterAnIncompleteRecoveryIsAProblemWhoseRemedyJoinsBothHomes() throws IOException {
		String file = "services: {db: {IDLE, volumes: ['data:/d']}%s}\nvolumes: {data: {}, files: {}}";
		deploy(node1, "notes", "node3", file.formatted(""));
		run(0, "backups run");
		DeployLab notes = deploy(node1, "notes", "node3", file.formatted(", store: {IDLE, volumes: ['files:/d']}"));
		sh("notes-store-1", "echo only >/d/rows");
		lose("kill-host");
		assertThat(run(4, "nodes recover node3 --successor node2 --yes")).contains("lacks the volume notes_files");
		sh("notes-db-1", "echo newer >/d/rows");
		repair();

		await(90).untilAsserted(() -> assertThat(problems("project-split")).contains("the volume notes_files",
				"'dockermod projects remove --on node3 notes'", "move --volume NAME node2"));
		run(0, "projects remove --on node3 notes");
		run(0, "move --volume notes_files node2");
		assertThat(notes.deploy("--from-checkout", "--pull", "never")).contains("on node2");
		assertThat(sh("notes-store-1", "cat /d/rows")).isEqualTo("only");
		assertThat(sh("notes-db-1", "cat /d/rows")).isEqualTo("newer");
		await(60).untilAsserted(() -> assertThat(problems("project-split|data-lost")).isEmpty());
		assertThat(run(0, "projects")).containsOnlyOnce("notes");
	}

	/** Also works while its link is cut. */
	private String runOnNode3(String words) {
		return lab
			.run("shell", "node3", "env", "RESTIC_REPOSITORY=" + this.folder + "/repository",
					"RESTIC_CACHE_DIR=" + this.folder + "/cache", "RESTIC_PASSWORD=test", "sh", "-c",
					"dockermod " + words + " 2>&1; echo status $?")
			.strip();
	}

}
