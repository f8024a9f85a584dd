package com.deblox.dockermod.features.deploys.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The host node3 has the defaults of a new installation, and so no live-restore. */
@Tag("release-outages")
class LackingServicesLabTests extends LabTests {

	private DeployLab shop;

	@BeforeEach
	void deploy(@TempDir Path folder) throws IOException {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
		this.shop.write("compose.yaml", """
				x-calm: &calm
				  image: busybox
				  command: [sh, -c, 'trap exit TERM; until [ -e /done ]; do sleep 0.2; done; exit 0']
				services:
				  worker: *calm
				  stopped: *calm
				  removed: *calm
				  seed: {<<: *calm, restart: 'no'}
				  web: {<<: *calm, restart: unless-stopped}
				  once: {image: busybox, command: 'true'}
				""");
		this.shop.deploy("--on", "node3");
	}

	@AfterEach
	void clean() {
		repair();
		this.shop.clean();
	}

	@Test
	void restartOfDockerIsAProblemOnlyForTheServiceThatNobodyHasEnded() {
		DeployLab.docker("exec", "-d", "shop-seed-1", "touch", "/done");
		DeployLab.docker("stop", "shop-stopped-1");
		assertThat(lab.engine("node3").delete("/containers/shop-removed-1?force=true").status()).isEqualTo(204);
		await(30).untilAsserted(
				() -> assertThat(this.shop.run("status", "-p", "shop")).containsPattern("removed +- +- +no container")
					.containsPattern("shop-seed-1 +node3 +exited"));
		breaks("restart-engine", "node3");
		await(90).untilAsserted(() -> assertThat(reasons()).singleElement()
			.asString()
			.startsWith("worker runs 0 of 1, and no node")
			.contains("'docker start node3/shop-worker-1'"));
		DeployLab.docker("start", "node3/shop-worker-1");
		await(30).untilAsserted(() -> assertThat(reasons()).isEmpty());
	}

	@Test
	void serviceThatEndsByItselfIsAProblemAlsoAfterARestartOfAllNodes() {
		DeployLab.docker("stop", "shop-stopped-1");
		DeployLab.docker("exec", "-d", "shop-worker-1", "touch", "/done");
		await(90).untilAsserted(() -> assertThat(reasons()).hasSize(1));
		List.of("node1", "node2", "node3").forEach((node) -> breaks("stop", node));
		repair();
		await(90).untilAsserted(
				() -> assertThat(reasons()).singleElement().asString().startsWith("worker runs 0 of 1, and no node"));
		this.shop.run("projects", "remove", "shop");
		await(30).untilAsserted(() -> assertThat(reasons()).isEmpty());
	}

	private static List<String> reasons() {
		return node2.send("GET", "/cluster/problems")
			.json()
			.path("problems")
			.valueStream()
			.filter((problem) -> problem.path("kind").asString().equals("replicas-missing"))
			.map((problem) -> problem.path("reason").asString())
			.toList();
	}

}
