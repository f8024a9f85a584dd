package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A backup has all the data or says what it lacks, and a restore overwrites nothing.
 */
class BackupLabTests extends LabTests {

	private static final String SERVICE = "image: busybox, command: sleep 100000, stop_signal: SIGKILL";

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		repair();
		MoveLab.clear();
	}

	@Test
	void backupInTheFolderOfItsProjectHasAllDataAndComesBack() throws IOException {
		Path shop = startShop();
		MoveLab.run("node1", "reader", "-v shop_data:/data:ro -l com.docker.compose.project=other", MoveLab.IDLE);
		JsonNode proxy = MoveLab.inspect("node1", "shop-proxy-1").at("/State/StartedAt");
		Path tar = shop.resolve("shop.tar");
		assertThat(Dockermod.run(node2, "backups", "create", "shop", "-o", tar.toString()).err())
			.contains("shop-db-1 runs", "--stop");
		JsonNode started = MoveLab.inspect("node1", "shop-db-1").at("/State/StartedAt");
		assertThat(Dockermod.run(node2, "backups", "create", "shop", "--stop", "--dry-run", "-o", tar.toString()).out())
			.contains("node1 would save ", "shop_data", "would stop, and start again: shop-db-1")
			.containsPattern("shop-db-1 +/photos +\\S+/photos +copied");
		assertThat(MoveLab.inspect("node1", "shop-db-1").at("/State/StartedAt")).isEqualTo(started);

		Files.createDirectory(shop.resolve("photos/cache"));
		done(Dockermod.run(node2, "backups", "create", "shop", "--stop", "--leave", shop + "/photos/cache", "-o",
				tar.toString()));
		assertThat(isRunning("shop-db-1")).isTrue();
		assertThat(MoveLab.inspect("node1", "shop-proxy-1").at("/State/StartedAt")).isEqualTo(proxy);
		assertThat(list(tar))
			.contains("volumes/shop_data/large", "volumes/outside/file", "folders" + this.folder + "/disk/photos/file",
					"folders" + this.folder + "/shop.env")
			.noneMatch((name) -> name.endsWith(".part") || name.contains("/cache"));

		Path saved = Files.move(tar, this.folder.resolve("shop.tar"));
		MoveLab.clear();
		FileSystemUtils.deleteRecursively(this.folder.resolve("disk"));
		Files.delete(this.folder.resolve("shop.env"));
		awaitNoVolumes();
		Files.writeString(shop.resolve("compose.yaml"), "# changed\n");
		assertThat(Dockermod.run(node2, "backups", "restore", "--folders", saved.toString(), "node3").err())
			.contains("on node3 differ from the backup", shop + "/compose.yaml");
		assertThat(MoveLab.volumes("node3")).isEmpty();
		assertThat(this.folder.resolve("disk")).doesNotExist();
		Files.move(shop, this.folder.resolve("damaged"));
		done(Dockermod.run(node2, "backups", "create", "--verify", saved.toString()));
		assertThat(restoreDamaged(saved)).contains("Nothing was restored", "shop.env does not match its checksum");
		assertThat(MoveLab.volumes("node3")).isEmpty();
		assertThat(shop).doesNotExist();
		done(Dockermod.run(node2, "backups", "restore", "--folders", saved.toString(), "node3"));
		MoveLab.onDaemon("node3", "compose --project-directory " + shop + " up -d");
		assertThat(MoveLab.onDaemon("node3", "exec shop-db-1 sh -c",
				"echo $WORD $(cat /data/file /photos/file /outside/file)"))
			.isEqualTo("secret data photos outside");
	}

	@Test
	@Tag("release-variants")
	void backupLeavesOutOnlyItsOutputAndNamesAFileThatGrows() throws Exception {
		Path shop = startShop();
		Files.write(shop.resolve("bank.gpg"), new byte[580]);
		Files.createFile(shop.resolve("new.tar.gz"));
		String saved = "folders" + shop + "/";
		assertThat(backupInShell(shop, ">own.tar").status()).isZero();
		assertThat(list(shop.resolve("own.tar"))).contains(saved + "bank.gpg", saved + "new.tar.gz")
			.doesNotContain(saved + "own.tar");

		// larger than all buffers, so the file grows before the host is done
		OverlayLab.docker("exec shop-db-1 dd if=/dev/zero of=/data/large bs=1M count=100");
		Dockermod piped = backupInShell(shop, "| cat >piped.tar");
		assertThat(piped.status()).as(piped.toString()).isZero();
		assertThat(piped.err()).contains("changed during the backup", shop + "/piped.tar");
		assertThat(list(shop.resolve("piped.tar"))).contains(saved + "bank.gpg", saved + "own.tar");
	}

	/** The command would find the damage itself, so this goes to the node with curl. */
	private String restoreDamaged(Path tar) throws IOException {
		Path damaged = Files.writeString(this.folder.resolve("damaged.tar"),
				Files.readString(tar, StandardCharsets.ISO_8859_1).replace("WORD=secret", "WORD=Secret"),
				StandardCharsets.ISO_8859_1);
		return Lab.execute(List.of("curl", "-sS", "--max-time", "120", "--noproxy", "*", "-H",
				"@" + lab.folder().resolve("header"), "--data-binary", "@" + damaged,
				node2.uri() + "/cluster/backups/restore?node=node3&folders=true"));
	}

	private Dockermod backupInShell(Path shop, String redirection) throws Exception {
		Path err = this.folder.resolve("err");
		ProcessBuilder bash = new ProcessBuilder("bash", "-o", "pipefail", "-c",
				"\"$0\" backups create shop --stop " + redirection,
				Path.of("script/dockermod").toAbsolutePath().toString());
		bash.environment().put("DOCKERMOD_NODE", node2.uri());
		bash.environment().put("DOCKERMOD_TOKEN", node2.token());
		Process process = bash.directory(shop.toFile()).redirectError(err.toFile()).start();
		try {
			assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
			return new Dockermod(process.exitValue(), "", Files.readString(err));
		}
		finally {
			process.destroyForcibly();
		}
	}

	@Test
	@Tag("release-variants")
	void backupOfOneVolumeOrAfterDownSaysWhatItHas() throws IOException {
		Path shop = startShop();
		Path one = this.folder.resolve("one.tar");
		done(Dockermod.run(node2, "backups", "create", "--volume", "shop_data", "--live", "-o", one.toString()));
		assertThat(list(one)).allMatch((name) -> name.startsWith("volumes/shop_data/")
				|| List.of("checksums/1", "manifest.json").contains(name));

		OverlayLab.done(lab.compose("node1", shop, "down"));
		Path rest = this.folder.resolve("rest.tar");
		Dockermod backup = Dockermod.run(node2, "backups", "create", "shop", "-o", rest.toString());
		assertThat(backup.status()).as(backup.toString()).isEqualTo(4);
		assertThat(backup.err()).contains("folders and external volumes are unknown", "docker compose create");
		assertThat(list(rest)).contains("volumes/shop_data/file");
		Dockermod move = Dockermod.run(node2, "move", "shop", "node2", "--dry-run");
		assertThat(move.status()).as(move.toString()).isEqualTo(4);
	}

	@Test
	@Tag("release-variants")
	void backupTakesOnlyItsOwnDataAndLeavesAnySubfolder() throws IOException {
		Path apps = MoveLab.project(this.folder, "wiki",
				"services: {app: {%s, env_file: config/wiki.env, volumes: ['./wiki:/data']}}".formatted(SERVICE));
		Files.writeString(Files.createDirectory(apps.resolve("config")).resolve("wiki.env"), "A=1");
		Path other = Files.writeString(apps.resolve("photos.yaml"),
				"services: {app: {%s, volumes: ['./photos:/data']}, tool: {%1$s, volumes: ['./config:/config']}}"
					.formatted(SERVICE));
		MoveLab.onDaemon("node1", "compose --project-directory " + apps + " up -d");
		MoveLab.onDaemon("node1", "compose -p photos -f " + other + " up -d");
		MoveLab.onDaemon("node1", "exec wiki-app-1 mkdir /data/cache /data/old /data/pages");
		JsonNode started = MoveLab.inspect("node1", "photos-app-1").at("/State/StartedAt");
		String tar = this.folder.resolve("wiki.tar").toString();
		assertThat(
				Dockermod.run(node2, "backups", "create", "wiki", "--stop", "--leave", apps + "/wiki/chache", "-o", tar)
					.err())
			.contains("matches nothing in wiki");
		done(Dockermod.run(node2, "backups", "create", "wiki", "--stop", "--leave", apps + "/wiki/cache", "-o", tar));
		assertThat(MoveLab.inspect("node1", "photos-app-1").at("/State/StartedAt")).isEqualTo(started);

		MoveLab.clear();
		FileSystemUtils.deleteRecursively(apps);
		assertThat(Dockermod.run(node2, "backups", "restore", "--folders", "--leave", apps + "/wiki/cache", tar).err())
			.contains("matches nothing in the archive");
		done(Dockermod.run(node2, "backups", "restore", "--folders", "--leave", apps + "/wiki/old", tar));
		assertThat(apps.toFile().list()).contains("wiki", "photos.yaml", "config").doesNotContain("photos");
		assertThat(apps.resolve("wiki").toFile().list()).containsExactly("pages");
	}

	@Test
	@Tag("release-variants")
	void backupOfAProjectThatSpansHostsIsOneArchive() throws IOException {
		Path wide = MoveLab.project(this.folder, "wide", """
				services:
				  db: {%1$s, volumes: ["data:/data"]}
				  cache: {%1$s, volumes: [/cache], environment: ["constraint:node==node2"]}
				  web: {%1$s, environment: ["constraint:node==node3"]}
				volumes: {data: {}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(SERVICE));
		OverlayLab.done(lab.compose("node1", wide, "up", "-d"));
		OverlayLab.docker("exec wide-db-1 dd if=/dev/urandom of=/data/rows bs=100k count=33");
		OverlayLab.docker("exec wide-cache-1 touch /cache/keys");
		Path tar = this.folder.resolve("wide.tar");
		done(Dockermod.run(node3, "backups", "create", "wide", "--stop", "-o", tar.toString()));
		assertThat(list(tar)).contains("volumes/wide_data/rows")
			.anyMatch((name) -> name.endsWith("/keys"))
			.containsOnlyOnce("manifest.json")
			.doesNotHaveDuplicates();
		assertThat(List.of("wide-db-1", "wide-cache-1", "wide-web-1")).allMatch(BackupLabTests::isRunning);

		OverlayLab.done(lab.compose("node1", wide, "down", "--volumes"));
		awaitNoVolumes();
		Dockermod restore = Dockermod.run(node1, "backups", "restore", tar.toString(), "node3");
		done(restore);
		assertThat(restore.err()).contains("was anonymous, at /cache in wide-cache-1 of the service cache");
		assertThat(MoveLab.volumes("node3")).hasSize(2).contains("wide_data");
	}

	@Test
	void failureInTheMiddleHasItsReasonInTheArchiveAndTheAudit() throws Exception {
		startShop();
		try (InputStream archive = beginWithStop()) {
			assertThat(Dockermod.run(node3, "backups", "create", "shop", "--stop", "--dry-run").err())
				.contains("The backup of shop");
			OverlayLab.docker("start shop-db-1");
			BackupTrailer end = new BackupTrailer();
			while (end.readFrom(archive).length > 0) {
				end.takeOlder();
			}
			assertThat(end.parts().manifest()).isNull();
			assertThat(end.parts().note()).startsWith("Somebody started shop-db-1 during the backup");
		}
		await(30).untilAsserted(() -> assertThat(node2.send("GET", "/cluster/audit?what=shop").text())
			.contains("Somebody started shop-db-1"));
	}

	@Test
	@Tag("release-outages")
	void stoppedContainersStartAgainIfTheClientLeavesOrTheNodeDies() throws Exception {
		startShop();
		beginWithStop().close();
		await(60).until(() -> isRunning("shop-db-1") && MoveLab.containers("node1").size() == 2);
		try (InputStream _ = beginWithStop()) {
			breaks("kill", "node1");
		}
		assertThat(MoveLab.inspect("node1", "shop-db-1").at("/State/Running").asBoolean()).isFalse();
		lab.run("start", "node1");
		await(60).until(() -> MoveLab.inspect("node1", "shop-db-1").at("/State/Running").asBoolean());
	}

	/**
	 * Nobody reads the archive, which is larger than all buffers on its way. Java's newer
	 * client would not do: when a stream breaks off, it drops the bytes in its buffers.
	 */
	private static InputStream beginWithStop() throws IOException {
		OverlayLab.docker("exec shop-db-1 dd if=/dev/zero of=/data/large bs=1M count=100");
		HttpURLConnection connection = (HttpURLConnection) URI.create(node2.uri() + "/cluster/backups?stop=true")
			.toURL()
			.openConnection();
		connection.setReadTimeout((int) Duration.ofMinutes(2).toMillis());
		connection.setRequestProperty("Authorization", "Bearer " + node2.token());
		connection.setRequestProperty("Content-Type", "application/json");
		connection.setDoOutput(true);
		connection.getOutputStream().write("{\"project\": \"shop\"}".getBytes(StandardCharsets.UTF_8));
		InputStream archive = connection.getInputStream();
		assertThat(archive.readNBytes(BackupTrailer.BLOCK)).hasSize(BackupTrailer.BLOCK);
		assertThat(isRunning("shop-db-1")).isFalse();
		return archive;
	}

	private Path startShop() throws IOException {
		Path shop = MoveLab.project(this.folder, "shop", """
				services:
				  db: {%1$s, environment: [WORD], volumes: ["data:/data", "outside:/outside", "./photos:/photos"]}
				  proxy: {%1$s, volumes: ["data:/data:ro"]}
				volumes: {data: {}, outside: {external: true}}
				""".formatted(SERVICE));
		Files.createSymbolicLink(shop.resolve("photos"), Files.createDirectories(this.folder.resolve("disk/photos")));
		Files.writeString(this.folder.resolve("shop.env"), "WORD=secret");
		Files.createSymbolicLink(shop.resolve(".env"), Path.of("../shop.env"));
		OverlayLab.done(lab.docker("node1", "volume", "create", "outside"));
		OverlayLab.done(lab.compose("node1", shop, "up", "-d"));
		MoveLab.onDaemon("node1", "exec shop-db-1 sh -c",
				"for name in data photos outside; do echo $name >/$name/file; done; head -c 5000000 /dev/urandom >/data/large");
		return shop;
	}

	private static void awaitNoVolumes() {
		lab.nodes()
			.forEach((node) -> await(30).until(() -> node.send("GET", "/volumes").json().path("Volumes").isEmpty()));
	}

	private static boolean isRunning(String name) {
		return node1.send("GET", "/containers/" + name + "/json").json().at("/State/Running").asBoolean(false);
	}

	private static List<String> list(Path tar) {
		return Lab.execute(List.of("tar", "-tf", tar.toString())).lines().toList();
	}

	private static void done(Dockermod command) {
		assertThat(command.status()).as(command.toString()).isZero();
	}

}
