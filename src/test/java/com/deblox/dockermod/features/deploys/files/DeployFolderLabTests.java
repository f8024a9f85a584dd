package com.deblox.dockermod.features.deploys.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy respects the project's folder on its host, and loses nothing of it.
 */
class DeployFolderLabTests extends LabTests {

	private static final String CHECKOUT = "--from-checkout";

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		new DeployLab(this.folder, node1).clean();
	}

	private DeployLab shop(String place, String... lines) throws IOException {
		DeployLab shop = new DeployLab(this.folder.resolve(place).resolve("shop"), node1);
		shop.write("compose.yaml", """
				services:
				  web:
				    image: busybox
				    command: sleep 1000
				    stop_signal: SIGKILL
				    network_mode: none
				    healthcheck: {test: '! grep -rs typo /conf', interval: 500ms, retries: 2, start_period: 1ms}
				    %s
				""".formatted(String.join("\n    ", lines)));
		return shop;
	}

	private static String exec(String script) {
		return DeployLab.docker("exec", "shop-web-1", "sh", "-c", script);
	}

	@Test
	void deployFromACheckoutUsesTheSettingsOfTheHostAndKeepsWhatItReplaces() throws IOException {
		String environment = "environment: ['KEY=${KEY:-default}']";
		DeployLab host = shop("host", environment);
		host.write(".env", "KEY=real");
		host.deploy();
		DeployLab developer = shop("developer", environment);
		developer.write(".env", "KEY=dev");
		assertThat(developer.tryDeploy(CHECKOUT).err()).contains(".env on node1", "would be replaced");
		host.write("compose.override.yaml", "services: {web: {environment: [MORE=host]}}");
		assertThat(shop("ci", environment).tryDeploy(CHECKOUT).err()).contains("compose.override.yaml",
				"would count from now on");
		host.deploy();
		assertThat(shop("ci", "environment: ['KEY=${KEY:?}']", "hostname: two").deploy(CHECKOUT))
			.contains("Folder: " + host.folder());
		assertThat(exec("echo $KEY $MORE $HOSTNAME")).isEqualTo("real host two");

		DeployLab laptop = shop("laptop", environment, "volumes: ['./logo.png:/logo.png:ro']");
		laptop.write(".env", "KEY=dev");
		laptop.write("logo.png", "\0");
		host.write("logo.png", "\0host");
		assertThat(laptop.tryDeploy().err()).contains("the content of logo.png", ".env on node1",
				"comes from " + laptop.folder());
		assertThat(host.folder().resolve(".env")).hasContent("KEY=real");
		assertThat(laptop.deploy("--force")).contains(".env  Saved. What it had is kept in .dockermod-kept/");
		assertThat(host.kept(".env")).containsExactly("KEY=real");
		assertThat(host.kept("logo.png")).containsExactly("\0host");

		host.write(".env", "KEY=renewed");
		host.run("rollback", "shop");
		assertThat(exec("echo $KEY $MORE $HOSTNAME")).isEqualTo("renewed host two");
	}

	@Test
	@Tag("release-variants")
	void failedDeploysBringTheFilesBackAndKeepEachText() throws IOException {
		DeployLab shop = shop("host", "volumes: ['./site.conf:/conf/site:ro', './certs:/certs:ro']");
		shop.write("site.conf", "good");
		shop.write("certs/a.key", "a");
		shop.write("../secrets", "A=1");
		Files.createSymbolicLink(shop.folder().resolve(".env"), Path.of("../secrets"));
		shop.deploy();
		for (String attempt : List.of("1", "2")) {
			shop.write("site.conf", "typo" + attempt);
			shop.write("certs/b.key", "key" + attempt);
			assertThat(shop.tryDeploy().toString()).contains("start-first", "b.key  Removed", "is rolled back");
		}
		assertThat(shop.kept("site.conf")).containsExactlyInAnyOrder("typo1", "typo2");
		assertThat(shop.kept("certs/b.key")).containsExactlyInAnyOrder("key1", "key2");
		DeployLab.docker("restart", "shop-web-1");
		assertThat(exec("echo $(cat /conf/site) $(ls -A /certs)")).isEqualTo("good a.key");

		shop.write("site.conf", "typo3");
		shop.write("certs/c.key", "key3");
		Files.setPosixFilePermissions(shop.folder().resolve("certs/c.key"),
				PosixFilePermissions.fromString("rw-r-----"));
		await(30).until(
				() -> DeployLab.docker("inspect", "-f", "{{.State.Health.Status}}", "shop-web-1").equals("unhealthy"));
		String advice = shop.tryDeploy().err().lines().toList().getLast();
		assertThat(exec("cat /conf/site")).isEqualTo("good");
		assertThat(shop.deploy()).contains("set aside the edits of certs/c.key, site.conf", advice);
		Lab.execute(List.of("sh", "-c", advice.substring(advice.indexOf(": ") + 2)));
		assertThat(shop.folder().resolve("site.conf")).hasContent("typo3");
		assertThat(exec("echo $(cat /certs/c.key) $(stat -c %a /certs/c.key)")).isEqualTo("key3 640");
	}

	@Test
	@Tag("release-variants")
	void failedDeployFromElsewhereLeavesARunningServiceWithItsFile() throws IOException {
		String mount = "volumes: ['./db/app.db:/app.db']";
		DeployLab host = shop("host", mount);
		host.write("db/app.db", "\0old");
		host.deploy();
		DeployLab laptop = shop("laptop", mount,
				"depends_on: {job: {condition: service_completed_successfully}}\n  job:", "image: busybox",
				"network_mode: none", "command: 'false'");
		laptop.write("db/app.db", "\0new");
		assertThat(laptop.tryDeploy("--force").toString()).contains("app.db  Rolled back");
		exec("printf ' row' >>/app.db");
		assertThat(host.folder().resolve("db/app.db")).hasContent("\0old row");
	}

	@Test
	@Tag("release-variants")
	void deployAfterAMoveOfTheFolderNeverStartsWithoutTheData() throws IOException {
		DeployLab old = shop("old", "volumes: ['./data:/data']");
		old.write("data/rows", "rows");
		old.deploy();
		Files.move(this.folder.resolve("old"), this.folder.resolve("new"));
		DeployLab moved = shop("new", "volumes: ['./data:/data']");
		assertThat(moved.tryDeploy(CHECKOUT).err()).contains("would start on an empty folder");
		assertThat(lab.compose("node1", moved.folder(), "down").exit()).isZero();
		assertThat(moved.tryDeploy().err()).contains(old.folder() + " on node1", "comes from " + moved.folder(),
				"would start on an empty folder");
		moved.deploy("--folder-moved");
		assertThat(exec("cat /data/rows")).isEqualTo("rows");
		assertThat(moved.deploy("--dry-run")).containsPattern("web +keep");
		assertThat(shop("new", "volumes: ['./typo:/data']").tryDeploy().err())
			.contains("has no " + moved.folder().resolve("typo"));
		assertThat(old.folder()).doesNotExist();
	}

	@Test
	@Tag("release-variants")
	void deployInTheOwnFolderReadsWhatComposeReadsAndNoticesEachChange() throws IOException {
		DeployLab shop = shop("host", "env_file: [../common.env, %s/etc/a.env, '${HOME}/b.env']".formatted(this.folder),
				"extends: {file: ../base.yaml, service: base}",
				"environment: ['PORT=${COMPOSE_PORT:-80}', 'KEY=${SECRET}']",
				"volumes: ['./site:/site:ro', './large:/large:ro', '~/data:/data']");
		shop.write("../common.env", "COMMON=common");
		shop.write("../../etc/a.env", "A=a");
		for (String home : List.of("../../", "../../other/")) {
			shop.write(home + "b.env", "B=b");

		}
		shop.write("../base.yaml", "services: {base: {hostname: base}}");
		shop.write("../../data/rows", "rows");
		shop.write("large", "x".repeat(119_990 - (int) Files.size(shop.folder().resolve("compose.yaml"))));
		shop.write("site/favicon.ico", "\0");
		Map<String, String> shell = Map.of("HOME", this.folder.toString(), "COMPOSE_PORT", "8000", "SECRET", "s");
		assertThat(deploy(shop, shell)).contains("Stored files: site", "is deployed");
		assertThat(exec("echo $A$B $COMMON $HOSTNAME $PORT $(cat /data/rows)")).isEqualTo("ab common base 8000 rows");
		assertThat(deploy(shop, shell, "--dry-run")).containsPattern("web +keep");
		shop.write("site/settings", "new");
		assertThat(deploy(shop, shell)).containsPattern("web +recreate").contains("is deployed");
		assertThat(deploy(shop, Map.of("HOME", this.folder.resolve("other").toString(), "SECRET", "")))
			.contains("lose the value of the variables COMPOSE_PORT, KEY", "would start on an empty folder");
		shop.write("../common.env", "COMMON=newer");
		assertThat(Dockermod.run(node1, "rollback", "shop").err()).contains("common.env on node1 would not count");
		shop.run("projects", "apply", "shop");
		assertThat(exec("echo $COMMON")).isEqualTo("newer");
	}

	private static String deploy(DeployLab shop, Map<String, String> shell, String... options) {
		return Dockermod.run(node1, shell, shop.words(options)).toString();
	}

}
