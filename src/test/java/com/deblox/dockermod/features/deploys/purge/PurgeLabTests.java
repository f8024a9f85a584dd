package com.deblox.dockermod.features.deploys.purge;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A purge leaves nothing of a project, and all of the others. */
class PurgeLabTests extends LabTests {

	private static final String IDLE = "command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 300ms}";

	private final Path folder;

	private final DeployLab shop;

	PurgeLabTests(@TempDir Path folder) {
		this.folder = folder;
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		repair();
		node1.send("POST", "/cluster/nodes/node3/undrain");
		this.shop.clean();
	}

	@Test
	void purgeRemovesAllThatNobodyElseUses() throws IOException {
		String compose = """
				services:
				  web: {build: ., IDLE, environment: [KEY], networks: [default, back],
				    volumes: ['data:/data', 'shared:/shared', 'former:/former', 'outer:/outer', /anonymous, './uploads:/uploads']}
				networks: {back: {}}
				volumes: {data: {}, shared: {}, former: {name: former, external: EXTERNAL}, outer: {external: true}}
				""";
		MoveLab.onDaemon("node1", "volume create outer");
		node1.send("PUT", "/cluster/secrets/KEY?project=shop", "{\"value\": \"sesame\"}");
		this.shop.write("uploads/photo", "cat");
		for (boolean isExternal : List.of(false, true)) {
			this.shop.write("compose.yaml",
					compose.replace("IDLE", IDLE).replace("EXTERNAL", String.valueOf(isExternal)));
			changeImage();
			this.shop.deploy();
		}
		MoveLab.onDaemon("node1", "create --name other --network shop_back -v shop_shared:/shared busybox true");
		String anonymous = DeployLab.docker("inspect", "-f",
				"{{range .Mounts}}{{if eq .Destination \"/anonymous\"}}{{.Name}}{{end}}{{end}}",
				DeployLab.names().getFirst());

		Dockermod unasked = Dockermod.run(node2, "projects", "purge", "shop", "--volumes");
		assertThat(unasked.err()).contains("--yes");
		assertThat(unasked.out()).contains("shop-web:latest", "KEY", "deploys 1, 2", "it is external",
				"the container other uses it", "/uploads");
		assertThat(node2.send("POST", "/cluster/projects/shop/purge?digest=outdated").status()).isEqualTo(409);
		assertThat(DeployLab.names()).hasSize(1);

		this.shop.run("projects", "purge", "shop", "--volumes", "--yes");
		assertGone();
		assertThat(purge(node3).status()).as("a repeated purge").isZero();
		assertThat(volumes()).contains("shop_shared", "former", "outer").doesNotContain("shop_data", anonymous);
		assertThat(DeployLab.docker("network", "ls")).doesNotContain("shop_default");
		DeployLab.docker("start", "other");
		assertThat(this.shop.folder().resolve("uploads/photo")).hasContent("cat");
		assertThat(this.shop.run("secret", "ls")).doesNotContain("KEY");
	}

	@Test
	@Tag("release-variants")
	void builtImagesGoWithTheirDeploysInBothStores() throws IOException {
		String compose = """
				services:
				  web: {build: ., image: 'built:TAG', environment: ['constraint:node==node3'], PROGRAM}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""";
		for (String tag : List.of("1", "latest", "bad", "latest", "4", "5", "6", "7", "bad")) {
			boolean fails = tag.equals("bad");
			this.shop.write("compose.yaml", compose.replace("TAG", fails ? "latest" : tag)
				.replace("PROGRAM", fails ? "command: 'false'" : IDLE));
			changeImage();
			Dockermod deploy = this.shop.tryDeploy();
			assertThat(deploy.status()).as(deploy.toString()).isEqualTo(fails ? 1 : 0);
			if (tag.equals("7")) {
				assertThat(images().stream().filter((name) -> !name.contains("deployed-"))).containsOnly("built:latest",
						"built:4", "built:5", "built:6", "built:7");
			}
		}
		this.shop.run("rollback", "shop", "--to", "4", "--force");
		this.shop.run("projects", "purge", "shop", "--yes");
		assertGone();
		assertThat(DeployLab.docker("network", "ls")).doesNotContain("shop_default");
	}

	@Test
	@Tag("release-variants")
	void purgeSparesOtherOwnersAndRunningWorkAndCanBeRepeated() throws IOException {
		this.shop.write("compose.yaml",
				"services: {web: {image: busybox, command: [sh, -c, 'echo kept; sleep 1000'], stop_signal: KILL}}");
		this.shop.deploy("--pull", "never");
		this.shop.run("projects", "remove", "shop");
		DeployLab ofAlice = new DeployLab(this.shop.folder(),
				new LabNode("node2", node2.uri(), Person.of(node1, this.folder, "alice", "user").token()));
		this.shop.write("compose.yaml", "{services: {web: {image: busybox, volumes: ['data:/data', /cache], " + IDLE
				+ "}}, volumes: {data: {}}}");
		ofAlice.deploy("--pull", "never");
		assertThat(purge(node1).err()).contains("alice has a project shop");
		Process oneOff = Dockermod.start(ofAlice.node(), this.folder.resolve("out"), this.folder.resolve("err"), "run",
				"-p", "shop", "web", "sleep", "1000");
		try {
			await(60).untilAsserted(
					() -> assertThat(Dockermod.run(ofAlice.node(), "projects", "purge", "shop", "--dry-run").err())
						.contains("still runs"));
			ofAlice.run("projects", "remove", "shop");
		}
		finally {
			oneOff.destroy();
		}
		assertThat(this.shop.run("projects", "purge", "shop", "--volumes", "--yes"))
			.as("what the administrators' shop has left")
			.doesNotContain("shop_data");
		assertThat(purge(node1).err()).contains("the administrators have none", "add --owner alice");
		ofAlice.run("projects", "purge", "shop", "--yes");
		assertThat(ofAlice.run("projects")).doesNotContain("shop");
		assertThat(volumes()).contains("shop_data");
		ofAlice.run("projects", "purge", "shop", "--volumes", "--yes");
		assertThat(volumes()).doesNotContain("shop_data");

		this.shop.write("compose.yaml",
				"services: {web: {image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'ls /go', interval: 1s, retries: 100}}}");
		Process deploy = Dockermod.start(node1, this.folder.resolve("out"), this.folder.resolve("err"),
				this.shop.words("--pull", "never"));
		await(60).until(() -> DeployLab.containers().toString().contains("running"));
		assertThat(purge(node2).err()).contains("deploy");
		DeployLab.docker("exec", "shop-web-1", "touch", "/go");
		await(60).until(() -> !deploy.isAlive());
		assertThat(deploy.exitValue()).isZero();
	}

	@Test
	@Tag("release-outages")
	void purgeWhenHomeIsLostWaitsUntilItIsGivenUpAndNoBackupMissesIt() throws IOException {
		this.shop.write("compose.yaml",
				"{services: {web: {image: busybox, volumes: ['data:/data'], " + IDLE + "}}, volumes: {data: {}}}");
		this.shop.deploy("--on", "node3", "--pull", "never", "--from-checkout");
		this.shop.run("backups", "create", "shop", "--stop", "-o", this.folder.resolve("shop.tar").toString());
		breaks("stop", "node3");
		await(90).until(() -> node1.stateOf("node3").equals("lost"));
		assertThat(purge(node1).err()).contains("dockermod nodes unregister node3");
		this.shop.run("nodes", "unregister", "node3");
		String[] backup = { "backups", "create", "--all", "--dry-run", "-o", this.folder.toString() };
		await(30).untilAsserted(() -> assertThat(Dockermod.run(node1, backup).toString()).contains("shop was lost"));
		this.shop.run("projects", "purge", "shop", "--yes");
		assertThat(this.shop.run("projects")).doesNotContain("shop");
		assertThat(Dockermod.run(node1, backup).toString()).doesNotContain("shop was lost");
	}

	private static Dockermod purge(LabNode node) {
		return Dockermod.run(node, "projects", "purge", "shop", "--volumes", "--yes");
	}

	private void changeImage() throws IOException {
		this.shop.write("Dockerfile", "FROM busybox\nCOPY version /\nLABEL purged=" + this.folder.getFileName());
		this.shop.write("version", UUID.randomUUID().toString());
	}

	private void assertGone() {
		assertThat(DeployLab.names()).isEmpty();
		assertThat(this.shop.run("projects")).doesNotContain("shop");
		assertThat(node1.send("GET", "/cluster/projects/shop/deploys?all=true").json().path("deploys")).isEmpty();
		assertThat(images()).isEmpty();
	}

	private List<String> images() {
		return Lab.NODES.stream()
			.flatMap((host) -> MoveLab
				.onDaemon(host, "images --format {{.Repository}}:{{.Tag}} -f label=purged=" + this.folder.getFileName())
				.lines())
			.toList();
	}

	private static List<String> volumes() {
		return Lab.NODES.stream().flatMap((host) -> MoveLab.onDaemon(host, "volume ls -q").lines()).toList();
	}

}
