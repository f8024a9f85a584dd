package com.deblox.dockermod.features.deploys.plan;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One change of a project at a time, whichever host dies.
 */
class ChangesLabTests extends LabTests {

	private static final String FILE = """
			services:
			  db:
			    WEB
			    environment: [V]
			    restart: always
			    volumes: [data:/data]
			  web:
			    WEB
			    environment: [V]
			    restart: always
			    deploy: {replicas: 3}
			    depends_on: [db]
			volumes: {data: }
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		repair();
		new DeployLab(this.folder, node1).clean();
	}

	private DeployLab checkout(String name, LabNode node, String version) throws IOException {
		DeployLab shop = new DeployLab(this.folder.resolve(name).resolve("shop"), node);
		shop.write("compose.yaml", FILE.replace("[V]", "[V=" + version + "]"));
		return shop;
	}

	@Test
	@Tag("release-variants")
	void deployWaitsForABackupThatHasStoppedTheDatabase() throws Exception {
		checkout("host", node1, "1").deploy();
		DeployLab.docker("exec", "shop-db-1", "dd", "if=/dev/urandom", "of=/data/large", "bs=1M", "count=80");
		DeployLab laptop = checkout("laptop", node2, "2");
		Path out = this.folder.resolve("out");
		Process deploy;
		try (HttpClient http = HttpClient.newHttpClient();
				InputStream archive = http
					.send(HttpRequest.newBuilder(URI.create(node3.uri() + "/cluster/backups?stop=true"))
						.version(HttpClient.Version.HTTP_1_1)
						.header("Authorization", "Bearer " + node3.token())
						.header("Content-Type", "application/json")
						.POST(HttpRequest.BodyPublishers.ofString("{\"project\": \"shop\"}"))
						.build(), HttpResponse.BodyHandlers.ofInputStream())
					.body()) {
			await(30).until(() -> DeployLab.containers().getFirst().endsWith("exited"));
			for (String[] words : List.of(laptop.words("--max-wait=0"),
					new String[] { "update", "shop-web-2", "--env", "V=3" },
					new String[] { "move", "shop-db-1", "node2", "--dry-run" },
					new String[] { "projects", "remove", "shop" })) {
				Dockermod refused = Dockermod.run(node2, words);
				assertThat(refused.status()).as(refused.toString()).isEqualTo(1);
				assertThat(refused.toString())
					.containsPattern("The backup of shop that \\S+ started on node. at \\S+ has not ended");
			}
			DeployLab.docker("restart", "shop-web-1");
			deploy = Dockermod.start(node2, out, this.folder.resolve("err"), laptop.words("--from-checkout"));
			await(30).until(() -> Files.readString(out).contains("so this one waits"));
			assertThat(DeployLab.names()).hasSize(4);
			archive.transferTo(OutputStream.nullOutputStream());
		}
		await(120).until(() -> !deploy.isAlive());
		assertThat(deploy.exitValue()).as(Files.readString(this.folder.resolve("err"))).isZero();
		assertThat(versions()).containsExactly("shop-db-1 2", "shop-web-1 2", "shop-web-2 2", "shop-web-3 2");
	}

	@Test
	@Tag("release-outages")
	void deployAndRollbackGoOnWithoutTheHomeWhichUndoesNothing() throws IOException {
		DeployLab host = checkout("host", node3, "1");
		host.deploy();
		loseHome();
		DeployLab laptop = checkout("laptop", node1, "2");
		assertOnlyDatabaseWaits(laptop.tryDeploy(), "2");
		assertOnlyDatabaseWaits(Dockermod.run(node2, "rollback", "shop"), "1");
		assertOnlyDatabaseWaits(Dockermod.run(node2, "rollback", "shop"), "2");
		assertThat(host.folder().resolve("compose.yaml")).content().contains("V=1");

		awaitHome("2");
		assertThat(host.tryDeploy().err()).contains("deployed another compose.yaml", "would undo it");
		laptop.run("projects", "apply", "shop");
		assertThat(versions()).hasSize(4).allMatch((line) -> line.endsWith(" 2"));
		assertThat(host.folder().resolve("compose.yaml")).content().contains("V=2");
	}

	@Test
	@Tag("release-outages")
	void homeThatDiesInADeployRollsBackOnlyWhatNoLaterDeployHasChanged() throws IOException {
		checkout("host", node3, "1").deploy();
		DeployLab laptop = checkout("laptop", node1, "2");
		laptop.write("compose.yaml",
				FILE.replace("[V]", "[V=2]").replace("replicas: 3", "replicas: 3, update_config: {monitor: 5m}"));
		Path out = this.folder.resolve("out");
		Process client = Dockermod.start(node1, out, this.folder.resolve("err"), laptop.words("--from-checkout"));
		await(90).until(() -> Files.readString(out).contains("shop-web-3  Healthy"));
		loseHome();
		client.destroyForcibly();
		assertThat(Dockermod.run(node2, "update", "-f", "name=shop-web", "--env", "V=4").toString())
			.contains("The deploy of shop", "node3 is lost");
		assertOnlyDatabaseWaits(checkout("laptop", node1, "3").tryDeploy(), "3");

		laptop.run("update", "shop-web-1", "--keep-image", "--env", "MORE=1");
		awaitHome("3");
		laptop.deploy("--from-checkout");
		assertThat(versions()).hasSize(4).allMatch((line) -> line.endsWith(" 3"));
	}

	private void loseHome() {
		breaks("kill-host", "node3");
		await(60).until(() -> node1.stateOf("node3").equals("lost") && node2.stateOf("node3").equals("lost"));
	}

	private void awaitHome(String version) {
		repair();
		await(90).untilAsserted(() -> assertThat(versions()).containsExactly("shop-db-1 1", "shop-web-1 " + version,
				"shop-web-2 " + version, "shop-web-3 " + version));
	}

	private static void assertOnlyDatabaseWaits(Dockermod command, String version) {
		assertThat(command.status()).as(command.toString()).isEqualTo(4);
		assertThat(command.err())
			.contains("db: shop-db-1", "is on node3, which is lost", "dockermod nodes unregister node3")
			.doesNotContain("web:");
		assertThat(versions()).containsExactly("shop-web-1 " + version, "shop-web-2 " + version,
				"shop-web-3 " + version);
	}

	/** Asks each container of the available hosts for the version that it serves. */
	private static List<String> versions() {
		return DeployLab.names()
			.stream()
			.map((name) -> name + " " + DeployLab.docker("exec", name, "wget", "-qO-", "127.0.0.1"))
			.toList();
	}

}
