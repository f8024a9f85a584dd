package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A restore starts each service on its own data and image, or is refused. At the path
 * {@link #OWN}, the third host has other contents than the first two.
 */
@Tag("release-variants")
class RestoreHostsLabTests extends LabTests {

	private static final Path OWN = lab.folder().resolve("own");

	/** The same path on the third host, as this machine sees it. */
	private static final Path THIRD = lab.folder().resolve("node3/own");

	private static final String IDLE = "command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	@TempDir
	private Path folder;

	@BeforeAll
	static void oneHostHasItsOwnFolder() {
		assumeTrue(Lab.hasLandlock());
		lab.run("start-host", "node3", "--own-folder");
	}

	@AfterAll
	static void allHostsShareTheDisk() {
		lab.run("start-host", "node3");
		awaitWhole();
		MoveLab.forgetLostProjects();
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		Lab.NODES.forEach((node) -> await(30)
			.until(() -> node1.send("DELETE", "/cluster/projects/wiki/files?node=" + node).status() == 204));
		Lab.execute(List.of("find", OWN.toString(), THIRD.toString(), "-mindepth", "1", "-delete"));
	}

	@Test
	void restoreAwayFromAKeptVolumeOrFolderIsRefused() throws IOException {
		String photos = OWN + "/photos";
		deploy("node3", """
				services:
				  web: {image: busybox, IDLE, volumes: ['data:/data', 'uploads:/uploads', '%s:/photos']}
				volumes: {data: {}, uploads: {}}
				""".formatted(photos));
		sh("web", "touch /data/rows");
		dockermod(0, "backups", "create", "wiki", "--live", "-o", tar());
		sh("web", "touch /uploads/new /photos/new");
		remove("wiki_data");
		assertThat(dockermod(1, "backups", "restore", tar(), "node1", "--start", "--leave", "wiki_uploads").err())
			.contains("volumes or networks on node3");
		assertThat(dockermod(1, "backups", "restore", tar(), "--leave", "wiki_uploads").err())
			.contains("wiki_uploads is on node3");
		dockermod(0, "backups", "restore", tar(), "--start", "--leave", "wiki_uploads", "--leave", photos);
		assertThat(sh("web", "echo /data/* /uploads/* /photos/*")).isEqualTo("/data/rows /uploads/new /photos/new");
		remove("wiki_data wiki_uploads");
		assertThat(dockermod(1, "backups", "restore", tar(), "--start", "--leave", photos).err())
			.contains(photos + " is on node3");
		assertThat(MoveLab.volumes("node1")).isEmpty();
	}

	@Test
	void volumeThatWasJustRemovedAtItsDaemonDrawsNoProjectThere() throws IOException {
		docker("volume create wiki_data");
		MoveLab.onDaemon("node1", "volume rm wiki_data");
		deploy("node3", "{services: {web: {image: busybox, IDLE, volumes: ['data:/data']}}, volumes: {data: {}}}");
		assertThat(MoveLab.hostOf("wiki-web-1")).isEqualTo("node3");
	}

	@Test
	void restoreNeverLoadsADumpOverTheFolderOfAnotherHost() throws IOException {
		deploy("node1",
				"""
						services:
						  web: {image: busybox, IDLE}
						  db: {image: busybox, IDLE, environment: ['constraint:node==node3'], volumes: ['%s/db:/d', 'logs:/logs'],
						    labels: {dockermod.backup.dump: cat /d/rows, dockermod.backup.load: 'cat >/d/rows', dockermod.backup.replaces: /d}}
						volumes: {logs: {}}
						networks: {default: {labels: {dockermod.placement: spread}}}
						"""
					.formatted(OWN));
		sh("db", "echo old >/d/rows; touch /logs/first");
		dockermod(0, "backups", "create", "wiki", "-o", tar());
		sh("db", "echo newer >/d/rows");
		remove("wiki_logs");
		assertThat(dockermod(1, "backups", "restore", tar(), "--start", "--dry-run").err())
			.contains("on node3 has files");
		assertThat(dockermod(1, "backups", "restore", tar(), "node3", "--start").err()).contains("on node3 has files");
		assertThat(THIRD.resolve("db/rows")).hasContent("newer");
		assertThat(OWN).isEmptyDirectory();
		Files.delete(THIRD.resolve("db/rows"));
		dockermod(0, "backups", "restore", tar(), "--start");
		assertThat(THIRD.resolve("db/rows")).hasContent("old");
		assertThat(sh("db", "ls /logs")).isEqualTo("first");
		sh("db", "echo newer >/d/rows");
		String former = AbstractRestoreLabTests.formerOf(dockermod(0, "backups", "restore", tar(), "--replace"));
		assertThat(sh("db", "cat /d/rows")).isEqualTo("old");
		dockermod(0, "backups", "restore", "--undo", former);
		assertThat(sh("db", "cat /d/rows")).isEqualTo("newer");
		assertThat(OWN).isEmptyDirectory();
	}

	@Test
	void restoreNeverLoadsADumpOverAKeptVolume() throws IOException {
		deploy("node1",
				"""
						services:
						  db: {image: busybox, IDLE, volumes: ['data:/d'], labels: {dockermod.backup.dump: cat /d/rows, dockermod.backup.load: 'cat >/d/rows'}}
						volumes: {data: {}}
						networks: {default: {labels: {dockermod.placement: least-loaded}}}
						""");
		sh("db", "echo old >/d/rows; touch /d/lock");
		assertThat(dockermod(0, "backups", "create", "wiki", "-o", tar()).err())
			.contains("on top of the files of wiki_data");
		dockermod(0, "projects", "remove", "wiki");
		assertThat(dockermod(1, "backups", "restore", tar(), "--start", "--leave", "wiki_data").err())
			.contains("loaded over the data in wiki_data");
		docker("volume rm wiki_data");
		dockermod(0, "backups", "restore", tar(), "--start", "--leave", "wiki_data");
		assertThat(sh("db", "echo /d/* $(cat /d/rows)")).isEqualTo("/d/rows old");
		assertThat(MoveLab.hostOf("wiki-db-1")).isEqualTo("node1");
	}

	@Test
	void restoreAfterARemovalStartsTheBuiltImageOfTheBackup() throws IOException {
		Path dockerfile = Files.createDirectory(this.folder.resolve("wiki")).resolve("Dockerfile");
		String compose = "services: {web: {build: ., IDLE, volumes: ['data:/data']}}\nvolumes: {data: {}}";
		try {
			Files.writeString(dockerfile, "FROM busybox\nENV VERSION=1");
			deploy("node1", compose);
			dockermod(0, "backups", "create", "wiki", "--live", "-o", tar());
			Files.writeString(dockerfile, "FROM busybox\nENV VERSION=2");
			deploy("node1", compose);
			assertThat(sh("web", "echo $VERSION")).isEqualTo("2");
			remove("wiki_data");
			dockermod(0, "backups", "restore", tar(), "--start");
			assertThat(sh("web", "echo $VERSION")).isEqualTo("1");
			remove("wiki_data");
			assertThat(node1.send("DELETE", "/cluster/projects/wiki/files").status()).isEqualTo(204);
			assertThat(node1.send("GET", "/images/json").text()).doesNotContain("wiki-web:deployed-");
		}
		finally {
			OverlayLab.tried("rmi -f wiki-web");
		}
	}

	private static void remove(String volumes) {
		dockermod(0, "projects", "remove", "wiki");
		docker("volume rm " + volumes);
	}

	private void deploy(String home, String compose) throws IOException {
		dockermod(0, "deploy", "--on", home, "--from-checkout", "--pull", "never", "--project-directory",
				MoveLab.project(this.folder, "wiki", compose.replace("IDLE", IDLE)).toString());
	}

	private String tar() {
		return this.folder.resolve("wiki.tar").toString();
	}

	private static String sh(String service, String script) {
		String name = "wiki-" + service + "-1";
		return MoveLab.onDaemon(MoveLab.hostOf(name), "exec " + name + " sh -c", script);
	}

	private static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
