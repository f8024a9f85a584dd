package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Backups of projects that are not all that their own files say.
 */
@Tag("release-variants")
class PlainComposeLabTests extends AbstractRestoreLabTests {

	@Test
	void variablesOfTheShellAreMissedByTheBackupAndTheRestore() throws IOException {
		Path project = write("wiki", 1,
				"""
						services:
						  web: {image: busybox, IDLE, environment: {MODE: '${MODE:-dev}'}, volumes: ['./data-${MODE:-dev}:/d']}
						  same: {image: busybox, IDLE, environment: {PRICE: 5$$, UNSET: null, N: 1}, volumes: ['data:/d', './more/:/more/', /own]}
						  borrower: {image: busybox, IDLE, volumes_from: [same]}
						volumes: {data: {}}
						""");
		Lab.execute(List.of("env", "MODE=prod", "script/cluster", "docker", "compose", "--project-directory",
				project.toString(), "up", "-d"));
		sh("wiki-web-1", "echo rows >/d/rows");
		String drifted = this.folder.resolve("drifted.tar").toString();
		String[] named = { "service web ran with other settings", "the variable MODE", "data-prod" };
		assertThat(dockermod(0, "backups", "create", "wiki", "--live", "-o", drifted).err()).contains(named)
			.containsOnlyOnce("Warning");
		assertThat(dockermod(4, "backups", "restore", drifted, "--replace", "--dry-run").err()).contains(named);

		Files.writeString(project.resolve(".env"), "MODE=prod");
		dockermod(0, "backups", "restore", backUp("wiki"), "--replace");
		assertThat(sh("wiki-web-1", "echo $MODE $(cat /d/rows)")).isEqualTo("prod rows");
	}

	@Test
	void tryDropsALeftFolderAndNamesAServiceWithoutAHealthCheck() throws IOException {
		deploy(0, "node1", write("wiki", 1,
				"services: {web: {image: busybox, command: sleep 1000, stop_signal: KILL, volumes: ['./films:/films', /own], labels: {dockermod.backup.leave: /films}}}"));
		write("try", 1, "");
		assertThat(dockermod(0, "backups", "restore", backUp("wiki"), "--as", "try", "--skip", "*").err())
			.contains("only the start of web");
		assertThat(sh("try-web-1", "ls /")).contains("own").doesNotContain("films");
	}

	@Test
	void databaseOfAnotherProjectIsNeitherStoppedNorCopied() throws IOException {
		deploy(0, "node1", write("shop", 1,
				"{services: {db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}, bound: {image: busybox, IDLE, volumes: ['./db:/d'], DUMPED}}, volumes: {data: {}}}"));
		deploy(0, "node1", write("wiki", 1,
				"{services: {web: {image: busybox, IDLE, volumes: ['shop_data:/src:ro', '../shop:/shop:ro', /own]}}, volumes: {shop_data: {external: true}}}"));
		sh("shop-db-1", "echo rows >/d/rows");
		assertThat(dockermod(0, "backups", "create", "wiki", "--stop", "--dry-run", "-o", this.folder.toString()).out())
			.contains("the backup of the project shop has its database")
			.doesNotContain("shop-db-1", "shop-bound-1");
		dockermod(0, "backups", "restore", backUp("wiki"), "--replace");
		assertThat(sh("wiki-web-1", "cat /src/rows")).isEqualTo("rows");
	}

	@Test
	void tmpfsSharesNothingWithTheDatabaseOfAnotherProject() throws IOException {
		deploy(0, "node1", write("shop", 1, "services: {db: {image: busybox, IDLE, volumes: ['./db:/d'], DUMPED}}"));
		deploy(0, "node1", write("wiki", 1,
				"{services: {web: {image: busybox, IDLE, volumes: ['data:/d', {type: tmpfs, target: /t}]}}, volumes: {data: {}}}"));
		assertThat(dockermod(0, "backups", "create", "wiki", "--stop", "--dry-run", "-o", this.folder.toString()).out())
			.contains("wiki_data")
			.doesNotContain("shop");
		assertThat(dockermod(1, "backups", "restore", backUp("wiki"), "--leave", "node9/wiki_data").err())
			.contains("matches nothing");
	}

}
