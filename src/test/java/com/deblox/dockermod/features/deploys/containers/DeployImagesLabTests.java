package com.deblox.dockermod.features.deploys.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The images of the history stay, and the others go. */
@Tag("release-variants")
class DeployImagesLabTests extends LabTests {

	private static final String APP = lab.registry() + "/yearly";

	private final DeployLab shop;

	DeployImagesLabTests(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
		lab.docker("node1", "image", "prune", "-af", "--filter", "label=yearly");
	}

	@Test
	void deployRemovesWhatItHasPulledWhenThatLeavesTheHistory() throws IOException {
		for (int version = 1; version <= 8; version++) {
			build("node1", APP + ":" + version);
			MoveLab.onDaemon("node1", "push", APP + ":" + version);
			if (version > 1) {
				DeployLab.docker("rmi", APP + ":" + version);
			}
			deploy("image: '" + APP + ":" + version + "'");
			if (version == 3) {
				DeployLab.docker("create", "--name=other", "-e", "constraint:node==node2", APP + ":3", "true");
			}
		}

		assertThat(tags()).as("1 was there before, and 3 has a container")
			.containsOnly("1", "3", "4", "5", "6", "7", "8");
		DeployLab.docker("rm", "other");
		this.shop.deploy();
		assertThat(tags()).containsOnly("1", "4", "5", "6", "7", "8");
		this.shop.clean();
		assertThat(tags()).containsOnly("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "node1", "node3" })
	void pruneSparesTheImagesOfRollbacksAndRmiRemovesThem(String host) throws IOException {
		String service = "image: yearly, environment: ['constraint:node==" + host + "']";
		build(host, "yearly");
		deploy(service);
		build(host, "yearly");
		deploy(service);
		String second = DeployLab.docker("inspect", "-f", "{{.Image}}", "shop-web-1");
		build(host, "yearly-unused");

		assertThat(DeployLab.docker("image", "prune", "-af", "--filter", "label=yearly")).contains("yearly-unused")
			.doesNotContain("deployed-", "space: 0B");

		assertThat(this.shop.run("rollback", "shop", "--list")).doesNotContain("image gone");
		this.shop.run("rollback", "shop");
		DeployLab.docker("rmi", "-f", second);
		assertThat(
				this.shop.run("rollback", "shop", "--list").lines().skip(1).map((line) -> line.contains("image gone")))
			.containsExactly(false, true, false);
	}

	@Test
	void pruneSparesTheSecondCopyOfAFailover() throws IOException {
		build("node1", "yearly");
		DeployLab.docker("run", "-d", "-e", "reschedule:on-node-failure", "-e", "constraint:node!=node3", "yearly",
				"sleep", "1000");
		await(60).until(() -> Stream.of("node1", "node2")
			.allMatch((host) -> lab.engine(host).get("/images/yearly/json").status() == 200));

		assertThat(DeployLab.docker("image", "prune", "-af", "--filter", "label=yearly"))
			.doesNotContain("yearly:latest");
	}

	private void build(String host, String tag) throws IOException {
		this.shop.write("Dockerfile", "FROM busybox\nLABEL yearly=1\nCOPY version /");
		this.shop.write("version", UUID.randomUUID().toString());
		MoveLab.onDaemon(host, "build -q -t", tag, this.shop.folder().toString());
	}

	private void deploy(String settings) throws IOException {
		this.shop.write("compose.yaml", "services: {web: {" + settings
				+ ", command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 300ms}}}");
		this.shop.deploy();
	}

	private static List<String> tags() {
		return DeployLab.docker("images", "--format", "{{.Tag}}", APP).lines().toList();
	}

}
