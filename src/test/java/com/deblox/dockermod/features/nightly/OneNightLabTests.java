package com.deblox.dockermod.features.nightly;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The main path of the nightly run and of the restores from it, with real restic.
 * {@link NightlyLabTests} has the long drills.
 */
class OneNightLabTests extends LabTests {

	@TempDir
	private Path folder;

	@BeforeEach
	void setUp() {
		MoveLab.forgetLostProjects();
		clear();
		dockermod("backups setup " + repository() + " --try --directory " + this.folder);
	}

	@AfterEach
	void clean() {
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		MoveLab.clear();
	}

	/** Needs no compose, so it also runs on a kernel without Landlock. */
	@Test
	@Tag("release-variants")
	void volumeOfARunningContainerComesBackWithTheCluster() {
		MoveLab.onDaemon("node2", "run -d --name writer --stop-signal KILL -v notes:/d busybox sleep 100000");
		MoveLab.onDaemon("node2", "exec writer sh -c", "echo monday >/d/file");
		await(30).until(() -> !node1.listedIds().isEmpty());
		assertThat(dockermod("backups run --directory " + this.folder)).contains("1 of 1 backups are complete")
			.containsPattern("notes.* verified");
		MoveLab.onDaemon("node2", "exec writer true");
		assertThat(dockermod("backups run --unless-done --directory " + this.folder))
			.contains("has just saved everything");

		clear();
		String restore = "cluster restore " + repository() + " --skip writer --directory " + this.folder;
		assertThat(dockermod(restore)).containsPattern("notes .* node2 +restored\n");
		assertThat(dockermod(restore)).containsPattern("notes .* restored earlier");
		assertThat(MoveLab.onDaemon("node2", "run --rm -v notes:/d busybox cat /d/file")).contains("monday");
	}

	@Test
	void projectIsTriedAndGetsItsDataBack() {
		assumeTrue(Lab.hasLandlock());
		try {
			lab.run("shell", "node1", "bash", "-c", FireDrill.FUNCTIONS + "cd " + this.folder + "\n"
					+ """
							mkdir diary
							cat >diary/compose.yaml <<END
							services:
							  db: {image: busybox, command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 1s}, volumes: ['data:/d']}
							volumes: {data: {}}
							END
							dockermod deploy --from-checkout --pull never --project-directory diary --on node1
							docker exec diary-db-1 sh -c 'echo monday >/d/file'
							""");
			assertThat(dockermod("backups run --directory " + this.folder)).containsPattern("diary +worked");
			assertThat(MoveLab.containers("node1")).noneMatch((name) -> name.startsWith("try-"));
			MoveLab.onDaemon("node1", "exec diary-db-1 rm /d/file");
			dockermod("backups restore diary --at latest --replace");
			assertThat(MoveLab.onDaemon("node1", "exec diary-db-1 cat /d/file")).contains("monday");
		}
		finally {
			MoveLab.clear();
			await(30).until(() -> node1.send("DELETE", "/cluster/projects/diary/files?node=node1").status() == 204);
		}
	}

	@Test
	@Tag("release-variants")
	void projectsWithOnlyJobsAreSavedAndComeBack() throws IOException {
		assumeTrue(Lab.hasLandlock());
		String job = "services:\n  job: {image: busybox, command: 'true', labels: {dockermod.schedule: '@yearly'}";
		Path cron = MoveLab.project(this.folder, "cron", job + ", volumes: ['state:/s']}\nvolumes: {state: {}}");
		Path ping = MoveLab.project(this.folder, "ping", job + "}");
		try {
			assertThat(deploy(cron)).containsPattern("job +next run .* new\n");
			deploy(ping);
			assertThat(deploy(ping)).doesNotContain("next run gets");
			MoveLab.project(this.folder, "ping", job + ", user: '1000'}");
			assertThat(deploy(ping)).containsPattern("job +next run .* user\n");
			assertThat(dockermod("history -p ping --format {{.Changes}}")).contains("job: user");
			dockermod("run -p cron -d job touch /s/monday");
			await(60).untilAsserted(() -> assertThat(dockermod("status -p cron")).contains("succeeded"));
			await(60).until(() -> node1.listedIds().isEmpty());
			assertThat(dockermod("backups run --directory " + this.folder)).contains("2 of 2 backups are complete")
				.containsPattern("project +cron +complete")
				.containsPattern("project +ping +complete");
			List.of("cron", "ping").forEach((name) -> dockermod("projects purge -p " + name + " --volumes --yes"));
			for (String name : List.of("cron", "ping")) {
				dockermod("backups restore " + name + " node2 --at latest --start");
				assertThat(dockermod("status -p " + name)).contains("@yearly");
			}
			dockermod("move cron node3");
			assertThat(dockermod("status -p cron")).contains("@yearly");
			assertThat(MoveLab.onDaemon("node3", "run --rm -v cron_state:/s busybox ls /s")).isEqualTo("monday");
			dockermod("move ping node1");
			assertThat(dockermod("nodes drain node1 --move")).contains("ping");
			assertThat(dockermod("status -p ping")).contains("@yearly").doesNotContain("node1");
			assertThat(Dockermod.run(node1, "run", "-p", "ping", "job", "echo", "pong").lines())
				.containsExactly("pong");
		}
		finally {
			Dockermod.run(node1, "nodes", "undrain", "node1");
			List.of("cron", "ping")
				.forEach((name) -> Dockermod.run(node1, "projects", "purge", "-p", name, "--volumes", "--yes"));
		}
	}

	@Test
	@Tag("release-variants")
	void hourStopsNothingAndARepositoryBesideItsDataIsAProblem() {
		String project = " --stop-signal KILL -l com.docker.compose.service=app -l com.docker.compose.project=";
		MoveLab.onDaemon("node1", "run -d --name uploads-1 -l dockermod.backup=live" + project
				+ "uploads -v files:/d busybox sleep 100000");
		MoveLab.onDaemon("node2", "run -d --name diary-1" + project + "diary -v notes:/d busybox sleep 100000");
		await(30).until(() -> node1.listedIds().size() == 2);
		String inspect = "inspect -f {{.State.StartedAt}} diary-1";
		String started = MoveLab.onDaemon("node2", inspect);
		try {
			assertThat(lab.run("shell", "node1", "bash", "-c", FireDrill.FUNCTIONS + "cd " + this.folder + "\n" + """
					docker exec uploads-1 sh -c 'echo noon >/d/file'
					dockermod backups setup repository --hourly --directory .
					dockermod backups run --hourly --directory .
					""")).contains("The project diary has data that is saved only at night",
					"diary is saved only at night", "1 of 2 backups are complete");
			assertThat(MoveLab.onDaemon("node2", inspect)).isEqualTo(started);
			await(60).untilAsserted(() -> assertThat(dockermod("status -p uploads")).contains("backup-at-risk"));
			assertThat(Dockermod.run(node2, "doctor").out()).contains("uploads would lose its backups")
				.doesNotContain("diary would lose");
			clear();
			dockermod("backups restore uploads node3 --at latest");
			assertThat(MoveLab.onDaemon("node3", "run --rm -v files:/d busybox cat /d/file")).contains("noon");
		}
		finally {
			dockermod("backups disable --directory " + this.folder);
		}
	}

	private static String deploy(Path project) {
		return new DeployLab(project, node1).deploy("--from-checkout", "--pull", "never", "--on", "node2");
	}

	private static void clear() {
		MoveLab.clear();
		await(30)
			.untilAsserted(() -> assertThat(node1.send("GET", "/cluster/backups").json().path("subjects")).isEmpty());
	}

	private String repository() {
		return this.folder.resolve("repository").toString();
	}

	private String dockermod(String words) {
		CommandResult result = CommandResult.with(
				Map.of("DOCKERMOD_NODE", node1.uri(), "DOCKERMOD_TOKEN", node1.token(), "PATH", System.getenv("PATH"),
						"HOME", this.folder.toString(), "RESTIC_REPOSITORY", repository(), "RESTIC_PASSWORD", "test"),
				Clock.systemUTC(), words.split(" ", -1));
		assertThat(result.status()).as("%s: %s", words, result).isZero();
		return result.out() + result.err();
	}

}
