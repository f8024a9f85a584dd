package com.deblox.dockermod.features.deploys.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy brings any file to its containers, and so do a rollback, a move, a restore and
 * a failover.
 */
class SnapshotLabTests extends LabTests {

	private static final String CHECKOUT = "--from-checkout";

	private static final String WEB = "shop-web-1";

	@TempDir
	Path folder;

	private LabNode client = node1;

	@AfterEach
	void clean() {
		repair();
		new DeployLab(this.folder, this.client).clean();
		FailoverLab.clear();
		MoveLab.clear();
	}

	private DeployLab shop(String place, String more) throws IOException {
		DeployLab shop = new DeployLab(this.folder.resolve(place).resolve("shop"), this.client);
		shop.write("compose.yaml", """
				services:
				  web:
				    image: busybox
				    command: sleep 1000
				    stop_signal: SIGKILL
				    restart: always
				    network_mode: none
				    healthcheck: {test: '! ls /site/typo', interval: 500ms, retries: 2, start_period: 1ms}
				    volumes: ['./site:/site:ro', {type: tmpfs, target: /site/uploads}]
				    %s
				""".formatted(more));
		shop.write("site/logo.png", "\0one");
		Files.createDirectories(shop.folder().resolve("site/uploads"));
		return shop;
	}

	private static String exec(String script) {
		return DeployLab.docker("exec", WEB, "sh", "-c", script).replace("\0", "");
	}

	@Test
	@Tag("release-variants")
	void filesOfACheckoutOutlastARollbackAMoveAndARestore() throws IOException {
		DeployLab shop = shop("laptop", "");
		Path logo = shop.folder().resolve("site/logo.png");
		Files.setAttribute(Files.setAttribute(logo, "unix:uid", 70), "unix:mode", 0b110_100_000);
		Files.createSymbolicLink(logo.resolveSibling("link"), Path.of("logo.png"));
		shop.write("site/large", "x".repeat(3_000_000));
		shop.deploy(CHECKOUT, "--on", "node2");
		String probe = "cd /site; echo $(cat link) $(readlink link) $(stat -c %u:%a logo.png) $(wc -c <large)";
		assertThat(exec(probe)).isEqualTo("one logo.png 70:640 3000000");
		Files.setAttribute(logo.resolveSibling("large"), "unix:uid", 71);
		assertThat(shop.deploy(CHECKOUT, "--dry-run")).containsPattern("web +keep");
		shop.write("site/logo.png", "\0two");
		shop.deploy(CHECKOUT);
		assertThat(exec(probe)).startsWith("two ");
		shop.run("rollback", "shop");
		assertThat(MoveLab.folderOf("node2", "shop_dockermod-files").resolve("snapshots").toFile().list()).hasSize(2);
		MoveLab.move(node1, MoveLab.order("project", "shop", "node3"));
		assertThat(exec(probe)).isEqualTo("one logo.png 70:640 3000000");
		Path archive = this.folder.resolve("shop.tar");
		shop.run("backups", "create", "--project", "shop", "--live", "--no-images", "-o", archive.toString());
		// two chunks of the large file are equal
		assertThat(Files.size(archive)).isBetween(1_900_000L, 2_100_000L);
		shop.clean();
		for (String host : Lab.NODES) {
			FileSystemUtils.deleteRecursively(lab.folder().resolve(host).resolve("snapshots"));
		}
		shop.run("backups", "restore", archive.toString(), "node1", "--start");
		assertThat(exec(probe)).isEqualTo("one logo.png 70:640 3000000");
		assertThat(MoveLab.volumes("node1")).containsExactly("shop_dockermod-files");
	}

	@Test
	@Tag("release-variants")
	void folderOfTheHostGetsTheFilesOfACheckoutAndLosesNone() throws IOException {
		DeployLab host = shop("host", "");
		host.deploy();
		Files.move(host.folder().resolve("site"), host.folder().resolve("old"));
		assertThat(shop("host", "").deploy("--dry-run")).containsPattern("web +recreate");
		host.write("site/own.pem", "own");
		DeployLab laptop = shop("laptop", "");
		laptop.write("site/logo.png", "\0two");
		laptop.write("site/css/a.css", "a");
		assertThat(laptop.deploy(CHECKOUT)).contains("site/css, site/logo.png  Saved");
		FileSystemUtils.deleteRecursively(laptop.folder().resolve("site/css"));
		laptop.write("site/logo.png", "\0three");
		laptop.write("site/typo", "");
		assertThat(laptop.tryDeploy(CHECKOUT).toString()).contains("site/css, site/logo.png, site/typo  Rolled back",
				"is rolled back");
		assertThat(exec("cd /site; echo * $(cat logo.png css/a.css)")).isEqualTo("css logo.png own.pem uploads twoa");
		assertThat(host.kept("logo.png")).containsExactlyInAnyOrder("\0one", "\0two", "\0three");
	}

	@Test
	@Tag("release-variants")
	void deployNeverHidesWhatAServiceHasBehindAnEmptyFolder() throws IOException {
		DeployLab shop = shop("laptop", "");
		shop.write("compose.override.yaml", """
				services:
				  web: {profiles: [web], volumes: ['./app.db:/app.db', './certs:/certs:ro']}
				  bot: {profiles: [bot], image: busybox, volumes: ['./certs:/certs']}
				""");
		shop.write(".env", "COMPOSE_PROFILES=web");
		shop.write("app.db", "\0");
		shop.write("certs/.gitkeep", "");
		assertThat(shop.deploy(CHECKOUT)).contains("sends a folder): certs");
		exec("echo rows >/app.db");
		shop.write("site/logo.png", "\0two");
		shop.deploy(CHECKOUT);
		assertThat(exec("cat /site/logo.png /app.db")).isEqualTo("tworows");
		assertThat(shop.deploy(CHECKOUT, "--dry-run")).containsPattern("web +keep");
		shop.write("app.db", "\0of the laptop");
		FileSystemUtils.deleteRecursively(shop.folder().resolve("site"));
		assertThat(shop.tryDeploy(CHECKOUT).err()).contains("The last deploy has sent site",
				"lose what it has written");
	}

	@Test
	@Tag("release-outages")
	void filesOfAUserOutlastTheirHome() throws IOException {
		this.client = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		DeployLab shop = shop("laptop", "environment: ['%s']".formatted(FailoverLab.SIMPLE));
		shop.deploy("--on", "node2");
		breaks("kill-host", "node2");
		FailoverLab.await(120).untilAsserted(() -> assertThat(exec("cat /site/logo.png")).isEqualTo("one"));
		shop.write("site/large", "x".repeat(53_000_000));
		assertThat(shop.tryDeploy().err()).contains("a deploy can send 2000 files with 50 MB");
	}

	@Test
	@Tag("release-variants")
	void deployAndApplyMeanWhatComposeMeansInTheCheckout() throws IOException {
		DeployLab shop = shop("laptop", "");
		shop.write("compose.override.yaml",
				"services: {web: {volumes: ['./conf:/conf', '../shared:/shared:ro', './key:/key:ro']}}");
		shop.write("conf/a", "a");
		shop.write("key", "one");
		shop.write("../shared/b", "b");
		assertThat(shop.tryDeploy(CHECKOUT).err()).contains("an empty folder in the place of your conf");
		shop.write("compose.override.yaml",
				"services: {web: {volumes: ['.:/app:ro', '../shared:/shared:ro', './key:/key:ro']}}");
		shop.write("../docker/config.json",
				"{\"proxies\": {\"default\": {\"noProxy\": \"c\"}}, \"cliPluginsExtraDirs\": [\"%s/cli-plugins\"]}"
					.formatted(lab.dockerConfig()));
		assertThat(Dockermod.run(node1, Map.of("DOCKER_CONFIG", shop.folder() + "/../docker"), shop.words(CHECKOUT))
			.toString()).contains("is deployed");
		assertThat(exec("echo $(cat /app/conf/a /shared/b)$NO_PROXY")).isEqualTo("abc");
		shop.write("key", "two");
		Path key = Files.setAttribute(Files.setAttribute(shop.folder().resolve("key"), "unix:uid", 1000), "unix:mode",
				0b110_000_000);
		shop.run("projects", "apply", "shop", key.toString());
		assertThat(exec("echo $(cat /key /app/key) $(stat -c %u:%a /key)")).isEqualTo("twotwo 1000:600");
	}

}
