package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A backup of data that has vanished is incomplete, and one after a wanted change is not.
 */
class VanishedDataLabTests extends AbstractRestoreLabTests {

	/** As a database does, it fills an empty folder with new files. */
	private static final String PROJECT = """
			services:
			  db:
			    image: busybox
			    command: [sh, -c, 'test -e /d/rows || echo new >/d/rows; sleep 100000']
			    stop_signal: KILL
			    healthcheck: {test: 'test -e /d/rows', interval: 200ms, start_period: 30s}
			    volumes: ['%s:/d']
			    labels: {%s}
			volumes: {data: {}}
			""";

	private static final String LIVE = "dockermod.backup: live";

	private static final String DB = "vault-db-1";

	private int archives;

	/** The daemon of node1 sees the mounts of this machine. */
	@Test
	@Tag("release-outages")
	void missingDiskIsAProblemUntilTheContainerHasItAgain() throws IOException {
		Path disk = Files.createDirectories(this.folder.resolve("mnt/disk"));
		Path real = Files.createDirectory(this.folder.resolve("real"));
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", real.toString()));
		try {
			Lab.execute(List.of("mount", "--bind", real.toString(), disk.toString()));
			deploy(0, "node1", write("vault", 1, PROJECT.formatted(disk, LIVE)), "--from-checkout");
			sh(DB, "echo precious >/d/rows");
			create(0);

			MoveLab.onDaemon("node1", "stop " + DB);
			Lab.execute(List.of("umount", "--lazy", disk.toString()));
			restart("new");
			assertThat(create(4)).contains(disk + " on node1 has vanished", "another file system");
			awaitProblem();

			Lab.execute(List.of("mount", "--bind", real.toString(), disk.toString()));
			// the mount does not reach the running container
			assertThat(sh(DB, "cat /d/rows")).isEqualTo("new");
			assertThat(create(4)).contains("restart the container").doesNotContain("has vanished");
			restart("precious");
			create(0);
			awaitNoProblem();
		}
		finally {
			removeContainers();
			Lab.execute(List.of("sh", "-c", "umount --lazy \"$0\"; umount --lazy \"$1\"", disk.toString(),
					real.toString()));
		}
	}

	@Test
	@Tag("release-variants")
	void emptyBackupIsNeverTheLatestAlsoAfterARestartOfTheNode() throws IOException {
		MoveLab.forgetLostProjects();
		deploy(0, "node2", write("vault", 1, PROJECT.formatted("data", LIVE)), "--from-checkout");
		sh(DB, "echo precious >/d/rows");
		try {
			shell("restic init; dockermod backups run");
			breaks("restart", "node2");
			awaitWhole();
			sh(DB, "rm /d/rows");
			assertThat(shell("dockermod backups run 2>&1 || echo status $?")).contains("has no files", "status 4")
				.containsPattern("vault +incomplete");
			awaitProblem();
			shell("dockermod backups restore vault --at latest --replace");
			assertThat(sh(DB, "cat /d/rows")).isEqualTo("precious");
			awaitNoProblem();
			create(0);
		}
		finally {
			node1.send("POST", "/cluster/backups/nightly?expected=false");
		}
	}

	@Test
	void newVolumeUnderTheOldNameIsAProblemUntilSomebodyAcceptsTheLoss() {
		runStore();
		dockermod(0, "backups", "create", "store", "--live", "-o", nextArchive());
		removeStore();
		runStore();
		for (int i = 0; i < 2; i++) {
			assertThat(dockermod(4, "backups", "create", "store", "--live", "-o", nextArchive()).err())
				.contains("created anew", "'dockermod backups create --forget store'");
		}
		await(30).untilAsserted(() -> assertThat(problems()).contains("store_files has vanished"));
		dockermod(0, "backups", "create", "--forget", "store");
		awaitNoProblem();
		dockermod(0, "backups", "create", "store", "--live", "-o", nextArchive());
	}

	@Test
	@Tag("release-variants")
	void changesThatSomebodyHasAskedForAreNoLoss() throws IOException {
		Path project = write("vault", 1, PROJECT.formatted("data", LIVE));
		deploy(0, "node2", project, "--from-checkout");
		String archive = backUp("vault");
		dockermod(0, "backups", "restore", archive, "--replace");
		create(0);

		MoveLab.move(node1, MoveLab.order("project", "vault", "node1"));
		MoveLab.move(node1, MoveLab.order("project", "vault", "node2"));
		create(0);

		dockermod(0, "projects", "purge", "vault", "--volumes", "--yes");
		deploy(0, "node2", project, "--from-checkout");
		create(0);

		dockermod(0, "projects", "remove", "vault");
		MoveLab.onDaemon("node2", "volume rm vault_data");
		await(30).until(() -> node1.send("GET", "/volumes/vault_data").status() == 404);
		deploy(0, "node2", project, "--from-checkout", "--accept", "empty-storage");
		create(0);

		sh(DB, "rm /d/rows");
		assertThat(create(4)).contains("dockermod.backup.leave");
		awaitProblem();
		sh(DB, "echo new >/d/rows");
		deploy(0, "node2", write("vault", 1, PROJECT.formatted("data", LIVE + ", dockermod.backup.leave: /d")),
				"--from-checkout");

		awaitNoProblem();
	}

	private static void runStore() {
		MoveLab.run("node2", "store", "-v store_files:/d", MoveLab.IDLE);
		MoveLab.onDaemon("node2", "exec store touch /d/rows");
	}

	/** Docker gives the time of a volume in seconds. */
	private static void removeStore() {
		Instant created = OffsetDateTime
			.parse(lab.engine("node2").get("/volumes/store_files").json().path("CreatedAt").asString())
			.toInstant();
		MoveLab.onDaemon("node2", "rm -f store");
		MoveLab.onDaemon("node2", "volume rm store_files");
		await(30).until(() -> Instant.now().isAfter(created.plusSeconds(2)) && node1.listedIds().isEmpty());
	}

	private static void restart(String rows) {
		MoveLab.onDaemon("node1", "restart " + DB);
		await(30).ignoreExceptions().untilAsserted(() -> assertThat(sh(DB, "cat /d/rows")).isEqualTo(rows));
	}

	private String create(int status) {
		return dockermod(status, "backups", "create", "vault", "-o", nextArchive()).err();
	}

	private String nextArchive() {
		return this.folder.resolve(++this.archives + ".tar").toString();
	}

	private String shell(String script) {
		return MoveLab.withRepository(this.folder, script);
	}

	private static void awaitProblem() {
		await(60).untilAsserted(
				() -> assertThat(problems()).contains("has vanished", "'dockermod backups create --forget vault'"));
	}

	private static void awaitNoProblem() {
		await(60).untilAsserted(() -> assertThat(problems()).doesNotContain("has vanished"));
	}

	/** Only a reason counts, because not each client shows the output. */
	private static String problems() {
		return String.join("\n", node1.send("GET", "/cluster/problems").json().findValuesAsString("reason"));
	}

}
