package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Only missing data makes a backup incomplete. */
@Tag("release-variants")
class BackupNotesLabTests extends AbstractRestoreLabTests {

	@Test
	void logThatGrowsIsANoteAndADatabaseThatChangesIsAnError() throws IOException {
		deploy(0, "node2", write("wiki", 1, "services: {db: {image: busybox, IDLE, volumes: [/d, /files], DUMPED}}"));
		// the large file gives the writer time during the copy
		sh("wiki-db-1", "echo rows >/d/rows; dd if=/dev/zero of=/files/large bs=1M count=50");
		MoveLab.onDaemon("node2", "exec -d wiki-db-1 sh -c",
				"while :; do echo line >>/files/app-wal; sleep 0.01; done");
		assertThat(dockermod(0, "backups", "create", "wiki", "--stop", "-o", tar("first")).err())
			.contains("changed during the backup", "/app-wal");
		sh("wiki-db-1", "printf 'SQLite format 3' >/files/app");
		assertThat(dockermod(4, "backups", "create", "wiki", "--live", "-o", tar("second")).err())
			.contains("may not open");
		assertThat(dockermod(0, "backups", "restore", tar("first"), "--replace").err())
			.contains("The backup had this note");
	}

	@Test
	void idleServerIsAnErrorAndAContainerThatStaysDownIsNone() throws IOException {
		Path wiki = write("wiki", 1, """
				services:
				  web: {build: ., command: 'sh -c "test ! -e /d/rows && exec sleep 100000"', stop_signal: KILL,
				    healthcheck: {test: 'true', interval: 200ms}, volumes: [/d]}
				""");
		Files.writeString(wiki.resolve("Dockerfile"), "FROM busybox\nENV PGDATA=/d");
		deploy(0, "node1", wiki);
		sh("wiki-web-1", "echo rows >/d/rows");
		assertThat(dockermod(4, "backups", "create", "wiki", "--live", "--dry-run").err())
			.contains("wiki-web-1 is copied while it runs");
		assertThat(dockermod(4, "backups", "create", "wiki", "--stop", "-o", tar("wiki")).err()).contains("wiki-web-1",
				"does not run");
		dockermod(0, "backups", "create", "--verify", tar("wiki"));
	}

	@Test
	void lostHostWithoutDataCostsNothing() throws IOException {
		deploy(0, "node1", write("wiki", 1, """
				services:
				  db: {image: busybox, IDLE, volumes: ['data:/d']}
				  web: {image: busybox, IDLE, environment: ['constraint:node==node3']}
				volumes: {data: {}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				"""));
		breaks("kill", "node3");
		await(60).until(() -> node1.stateOf("node3").equals("lost"));
		assertThat(dockermod(0, "backups", "create", "wiki", "--stop", "-o", tar("wiki")).err())
			.contains("node3 did not answer");
	}

	private String tar(String name) {
		return this.folder.resolve(name + ".tar").toString();
	}

}
