package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A complete backup has all data of its project, and the nightly run keeps it.
 */
@Tag("release-variants")
class CompleteBackupLabTests extends LabTests {

	private static final String IDLE = "command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	@TempDir
	private Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@BeforeEach
	void missNothing() {
		MoveLab.forgetLostProjects();
	}

	@AfterEach
	void clean() {
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		repair();
		MoveLab.clear();
		Lab.NODES.forEach((node) -> await(30)
			.until(() -> node1.send("DELETE", "/cluster/projects/wiki/files?node=" + node).status() == 204));
	}

	@Test
	void dumpReplacesOnlyWhatIsKnownToBeTheDatabase() throws IOException {
		done(Docker.run(lab.engineSocket("node1"), "FROM busybox\nENV PGDATA=/d/18/docker\nVOLUME /d", "build", "-q",
				"-t", "nested", "-"));
		try {
			deploy("node1",
					"""
							x-dump: &dump {dockermod.backup.dump: echo rows, dockermod.backup.load: 'cat >/d/loaded'}
							services:
							  unknown: {image: busybox, IDLE, volumes: [/d, 'more:/d/more'], labels: *dump}
							  file: {image: busybox, IDLE, volumes: ['file:/d'], labels: {<<: *dump, dockermod.backup.replaces: /d/app.db}}
							  nested: {image: nested, IDLE, volumes: ['nested:/d', './certs:/d/certs'], labels: *dump}
							  client: {image: nested, IDLE, labels: *dump}
							volumes: {more: {}, file: {}, nested: {}}
							""");
			sh("unknown", "cd /d; touch attachment more/photo");
			sh("file", "cd /d; echo SQLite format 3 >app.db; touch app.db-wal app.db-notes attachment");
			sh("nested", "cd /d; mkdir -p 18/docker; touch 18/docker/table certs/key export");
			assertThat(dockermod(0, "backups", "create", "wiki", "-o", tar()).out()).contains(
					"wiki-client-1, and all its files", "wiki-nested-1 in place of volumes/wiki_nested/18/docker");
			sh("nested", "rm /d/certs/key");
			MoveLab.clear();
			await(30).until(() -> node1.send("GET", "/cluster/containers").json().path("containers").isEmpty());
			assertThat(dockermod(4, "backups", "restore", tar(), "--start").err())
				.contains("wiki-unknown-1 gets its dump on top")
				.containsOnlyOnce("on top");
			String files = "cd /d; echo $(find * -type f | sort)";
			assertThat(sh("unknown", files)).isEqualTo("attachment loaded more/photo");
			assertThat(sh("file", files)).isEqualTo("app.db-notes attachment loaded");
			assertThat(sh("nested", files)).isEqualTo("certs/key export loaded");
		}
		finally {
			removeContainers();
			OverlayLab.tried("rmi -f nested");
		}
	}

	@Test
	void backupAfterTheLossOfTheDatabasesHostIsIncompleteAndTheNightlyRunKeepsTheGoodOne() throws IOException {
		deploy("node3", """
				services:
				  db: {image: busybox, IDLE, volumes: ['data:/data']}
				  web: {image: busybox, IDLE, environment: ['constraint:node==node1']}
				volumes: {data: {}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""");
		sh("db", "echo rows >/data/file");
		MoveLab.onDaemon("node3", "volume create burns");
		shell("restic init; dockermod backups run");

		breaks("kill-host", "node3");
		await(60).until(() -> node1.stateOf("node3").equals("lost"));
		try {
			dockermod(0, "nodes", "unregister", "node3");
			assertThat(shell("dockermod backups run 2>&1 || echo status $?"))
				.contains("lacks wiki_data of the service db", "status 4")
				.containsPattern("wiki +incomplete");
			assertThat(dockermod(0, "problems").out()).containsPattern("backup-failed +wiki");
			assertThat(shell("dockermod backups")).contains("burns on node3");
			shell("dockermod backups restore wiki --at latest --replace");
			assertThat(sh("db", "cat /data/file")).isEqualTo("rows");
			dockermod(0, "backups", "create", "wiki", "--live", "-o", tar() + ".2");
		}
		finally {
			lab.run("start-host", "node3");
			await(60).until(() -> node1.send("POST", "/cluster/nodes/node3/register").status() < 300);
		}
	}

	@Test
	void removedContainerMakesABackupIncompleteOnlyIfItsDataIsMissing() throws IOException {
		Path outside = this.folder.resolve("outside");
		deploy("node2", """
				services:
				  stateless: {image: busybox, IDLE}
				  named: {image: busybox, IDLE, volumes: ['data:/data']}
				  folder: {image: busybox, IDLE, volumes: ['%s:/data']}
				  anonymous: {image: busybox, IDLE, scale: 2, volumes: [/data]}
				volumes: {data: {}}
				""".formatted(outside));
		docker("rm -f wiki-stateless-1 wiki-named-1");
		dockermod(0, "backups", "create", "wiki", "--live", "--dry-run");
		docker("rm -f wiki-folder-1 wiki-anonymous-2");
		assertThat(dockermod(4, "backups", "create", "wiki", "--live", "-o", tar()).err())
			.contains(outside + " of the service folder",
					"anonymous volumes of the service anonymous, which has 1 of 2")
			.doesNotContain("stateless", "service named");
	}

	/** The name differs, because plain compose claims it for its host for a while. */
	@Test
	void savedProjectFolderCoversOnlyTheServicesOfItsHost() throws IOException {
		Path blog = MoveLab.project(this.folder, "blog", """
				services:
				  web: {image: busybox, IDLE, environment: ['constraint:node==node1']}
				  near: {image: busybox, IDLE, volumes: ['./near:/d']}
				  far: {image: busybox, IDLE, volumes: ['./far:/d'], environment: ['constraint:node==node3']}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".replace("IDLE", IDLE));
		for (String service : List.of("near", "far")) {
			Files.writeString(Files.createDirectory(blog.resolve(service)).resolve("rows"), "rows");
		}
		done(lab.compose("node1", blog, "up", "-d"));
		docker("rm -f blog-near-1 blog-far-1");
		assertThat(dockermod(4, "backups", "create", "blog", "--live", "--dry-run").err())
			.contains("/far of the service far")
			.doesNotContain("service near");
	}

	@Test
	void backupOfAUserWithoutComposeFilesNamesAMissingDependency() throws IOException {
		Path wiki = MoveLab.project(this.folder, "wiki", """
				services:
				  db: {image: busybox, IDLE, volumes: [/data]}
				  web: {image: busybox, IDLE, volumes: [/data], depends_on: [db]}
				""".replace("IDLE", IDLE));
		done(Person.of(node1, this.folder, "ann", "user")
			.docker(node1, "compose", "--project-directory", wiki.toString(), "up", "-d"));
		dockermod(0, "backups", "create", "wiki", "--live", "--dry-run");
		docker("rm -f wiki-db-1");
		assertThat(dockermod(4, "backups", "create", "wiki", "--live", "-o", tar()).err())
			.contains("the service db has no container");
	}

	private String shell(String script) {
		return MoveLab.withRepository(this.folder, script);
	}

	private void deploy(String home, String compose) throws IOException {
		dockermod(0, "deploy", "--on", home, "--from-checkout", "--pull", "never", "--project-directory",
				MoveLab.project(this.folder, "wiki", compose.replace("IDLE", IDLE)).toString());
	}

	private String tar() {
		return this.folder.resolve("wiki.tar").toString();
	}

	private static String sh(String service, String script) {
		return done(lab.docker("node1", "exec", "wiki-" + service + "-1", "sh", "-c", script));
	}

	private static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
