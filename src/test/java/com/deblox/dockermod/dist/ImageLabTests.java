package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Nodes in containers of the Dockerfile's image, one on each host with its daemon's
 * socket.
 */
@Tag("release-image")
class ImageLabTests extends LabTests {

	private static final String CACHE = "/var/cache/dockermod/application.aot";

	private final NodeImage image;

	ImageLabTests(@TempDir Path folder) {
		this.image = new NodeImage(lab, folder);
	}

	/** Before the lab's own nodes come back to the same ports. */
	@AfterEach
	void cleanUp() {
		this.image.remove();
	}

	@Test
	void imageWhenStartedAsDocumentedJoinsAndIsHealthyWithoutRoot() throws IOException {
		this.image.build();
		breaks("stop", "node3");
		this.image.tryOut("node3");
		awaitHealthy("node3");
		assertThat(this.image.nodes("node3")).contains("node3", " up ", ProgramVersion.current());
		assertThat(this.image.exec("node3", "dockermod doctor")).contains("No problems found");
		this.image.removeTried("node3");
		this.image.makeSecrets();
		List<LabNode> nodes = new ArrayList<>();
		for (String name : Lab.NODES) {
			breaks("stop", name);
			nodes.add(this.image.start(name));
		}
		for (String name : Lab.NODES) {
			awaitHealthy(name);
			assertThat(this.image.exec(name, "id -u")).isEqualTo(NodeImage.USER);
		}
		for (LabNode node : nodes) {
			await(30).until(() -> Lab.NODES.stream().allMatch((name) -> node.stateOf(name).equals("up")));
			assertThat(node.send("GET", "/containers/" + this.image.inspect("node2", "{{.Id}}") + "/json").status())
				.isEqualTo(200);
		}
		assertThat(this.image.exec("node1", "dockermod nodes")).contains(Lab.NODES);
		assertThat(this.image.exec("node1", "dockermod audit --json")).containsPattern("\"complete\" ?: true");
		if (Lab.hasLandlock()) {
			assertThat(nodes.getFirst().send("POST", "/cluster/projects/shop/up?node=node2", """
					{"files": {"compose.yaml": "services: {web: {image: busybox, network_mode: none}}"}}""").text())
				.contains("{\"done\":true}")
				.doesNotContain("keep a copy");
		}
		assertThat(nodes.getFirst().send("POST", "/cluster/projects/node2/down").text())
			.contains("itself runs in the project");
		drainLeavesTheNode(nodes.getFirst());
		startsWithTheCacheOfTheImage();
		keepsItsFilesInABackup();
		assertThat(this.image.stop("node3")).isEqualTo("143");
	}

	@Test
	void extendedImageResolvesNamesWithoutItsNodeAlsoAfterAReboot() throws IOException {
		this.image.build();
		Lab.NODES.forEach((name) -> breaks("stop", name));
		this.image.makeSecrets();
		LabNode node = this.image.startWithSpreadNetworks("node1");
		await(180).ignoreExceptions().until(() -> node.stateOf("node1").equals("up"));
		assertThat(node
			.send("POST", "/networks/create", "{\"Name\": \"net\", \"Labels\": {\"dockermod.placement\": \"spread\"}}")
			.text()).doesNotContain("cannot");
		assertThat(node
			.send("POST", "/containers/create?name=web",
					"""
							{"Image": "busybox", "Hostname": "web", "Cmd": ["sh", "-c", "%s"], "StopSignal": "KILL",
							"HostConfig": {"NetworkMode": "net", "RestartPolicy": {"Name": "always"}},
							"NetworkingConfig": {"EndpointsConfig": {"net": {"Aliases": ["app"]}}}}"""
						.formatted(OverlayLab.SERVE))
			.status()).isEqualTo(201);
		node.send("POST", "/containers/web/start");
		OverlayLab.awaitPage("node1", "web", "app", "web");
		await(60)
			.untilAsserted(() -> assertThat(node.send("GET", "/cluster/containers").text().split(Labels.RUNS_NODE, -1))
				.as("the node and its name server, which a drain leaves alone")
				.hasSize(3));
		this.image.compose("node1", "stop dockermod");
		OverlayLab.awaitPage("node1", "web", "app", "web");
		lab.run("kill-host", "node1");
		lab.run("start-host", "node1", "--no-node");
		OverlayLab.awaitPage("node1", "web", "app", "web");
		this.image.compose("node1", "down --volumes");
		MoveLab.onDaemon("node1", "rm -f web");
		MoveLab.onDaemon("node1", "network rm net");
		lab.run("kill-host", "node1");
		lab.run("start-host", "node1", "--no-node");
	}

	/** Docker removes the history, so this build does not know its commit. */
	@Test
	void imageWhenBuiltFromUrlNeedsNoOtherStep() throws IOException {
		this.image.buildFromUrl();
		breaks("stop", "node1");
		this.image.tryOut("node1");
		awaitHealthy("node1");
		assertThat(this.image.exec("node1", "dockermod --version")).matches("DockerMod .*\\.unknown");
	}

	private void awaitHealthy(String name) {
		await(120)
			.untilAsserted(() -> assertThat(this.image.inspect(name, "{{.State.Health.Status}}")).isEqualTo("healthy"));
	}

	private void drainLeavesTheNode(LabNode via) {
		MoveLab.onDaemon("node2", "run -d --name drained --network none busybox sh -c", MoveLab.IDLE);
		assertThat(via.send("POST", "/cluster/nodes/node2/drain?stop=true").text())
			.contains("\"drained\",\"status\":\"stopped\"", "\"failed\":0");
		assertThat(this.image.inspect("node2", "{{.State.Running}}")).isEqualTo("true");
		via.send("POST", "/cluster/nodes/node2/undrain");
	}

	private void keepsItsFilesInABackup() throws IOException {
		this.image.exec("node1", "dockermod token create leaver --role viewer");
		this.image.exec("node1", "dockermod token revoke leaver");
		await(30).until(() -> this.image.exec("node1", "ls /var/lib/dockermod").contains("revoked-tokens")
				&& this.image.exec("node1", "grep -rh . /var/lib/dockermod/audit").contains("DELETE"));
		this.image.restoreFromBackup("node1");
		awaitHealthy("node1");
		// no other node has these records
		assertThat(this.image.exec("node1", "grep -rh . /var/lib/dockermod/audit")).contains("DELETE");
	}

	private void startsWithTheCacheOfTheImage() {
		assertThat(this.image.exec("node1", "grep -c " + CACHE + " /proc/1/maps")).isNotEqualTo("0");
		// the cache fits: otherwise a new one would be created, in a read-only place
		assertThat(this.image.exec("node1", "env JAVA=/usr/lib/dockermod/runtime/bin/java /usr/lib/dockermod/aot-cache"
				+ " /usr/lib/dockermod " + CACHE))
			.isEmpty();
	}

}
