package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;

import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A copy costs what has changed. {@code node3} has the containerd store, and the others
 * the classic one.
 */
@Tag("release-variants")
class ImageCopyLabTests extends LabTests {

	private static final int BASE = 6_000_000;

	@TempDir
	private Path folder;

	@AfterEach
	void clear() {
		removeContainers();
		lab.docker("node1", "rmi", "-f", "layered:1", "layered:2");
	}

	@ParameterizedTest
	@CsvSource({ "node1, node2, false", "node3, node2, false", "node1, node3, true" })
	void runWhenTheHostHasTheBaseGetsOnlyTheNewLayer(String source, String target, boolean saves) throws IOException {
		checkCopy(source, target, saves);
	}

	@Test
	void runBetweenContainerdStoresGetsOnlyTheNewLayerAndKeepsTheId() throws IOException {
		try {
			restartSecondHost("--containerd-store");
			checkCopy("node3", "node2", false);
			assertThat(MoveLab.onDaemon("node2", "inspect -f {{.Id}} layered:2"))
				.isEqualTo(MoveLab.onDaemon("node3", "inspect -f {{.Id}} layered:2"));
		}
		finally {
			restartSecondHost("--strict");
		}
	}

	/** A pull stores compressed layers, so a copy without them is partial at first. */
	@Test
	void runWhenTheContainerdStoreHasPulledTheBaseGetsAWholeCopy() throws IOException {
		String image = lab.registry() + "/layered:pulled";
		Files.writeString(this.folder.resolve("base"), this.folder.toString());
		Files.writeString(this.folder.resolve("Dockerfile"),
				"FROM scratch\nCOPY base /\nCOPY --from=busybox / /\nCOPY version /");
		try {
			Files.writeString(this.folder.resolve("version"), "version 1");
			MoveLab.onDaemon("node1", "build -q -t " + image, this.folder.toString());
			MoveLab.onDaemon("node1", "push " + image);
			MoveLab.onDaemon("node3", "pull " + image);
			Files.writeString(this.folder.resolve("version"), "version 2");
			MoveLab.onDaemon("node1", "build -q -t " + image, this.folder.toString());
			await(60).untilAsserted(() -> assertThat(MoveLab.onDaemon("node3", "run --rm " + image + " cat /version"))
				.contains("version 2"));
			assertThat(OverlayLab.docker("run --rm --pull never -e constraint:node==node3 " + image + " cat /version"))
				.contains("version 2");
			Path saved = this.folder.resolve("saved.tar");
			MoveLab.onDaemon("node3", "save " + image + " -o", saved.toString());
			assertThat(new CheckedImageArchive(Files.newInputStream(saved)))
				.hasBinaryContent(Files.readAllBytes(saved));
		}
		finally {
			lab.docker("node1", "rmi", "-f", image);
			lab.docker("node1", "image", "prune", "-f");
		}
	}

	@Test
	void deployOverASlowLinkShowsTheProgressOfTheCopy() throws IOException, InterruptedException {
		byte[] base = new byte[10 * BASE];
		new Random().nextBytes(base);
		Files.write(this.folder.resolve("base"), base);
		Files.writeString(this.folder.resolve("Dockerfile"),
				"FROM busybox\nLABEL org.testcontainers=true\nCOPY base /");
		MoveLab.onDaemon("node1", "build -q -t layered:1", this.folder.toString());
		DeployLab shop = new DeployLab(this.folder.resolve("shop"), node1);
		shop.write("compose.yaml",
				"""
						services:
						  web: {image: 'layered:1', command: sleep 1000, stop_signal: SIGKILL, environment: ['constraint:node==node2']}
						networks: {default: {labels: {dockermod.placement: spread}}}
						""");
		Path out = this.folder.resolve("out");
		breaks("slow", "node2", "100ms", "3%");
		Process deploy = Dockermod.start(node1, out, this.folder.resolve("err"), shop.words("--pull", "never"));
		try {
			await(90).untilAsserted(() -> assertThat(out).content().contains("Copying from node1 to node2: "));
			lab.run("slow", "node2", "0ms", "0%");
			assertThat(deploy.waitFor(Duration.ofMinutes(2))).isTrue();
			assertThat(deploy.exitValue()).as(Files.readString(this.folder.resolve("err"))).isZero();
		}
		finally {
			deploy.destroyForcibly();
			lab.run("slow", "node2", "0ms", "0%");
			shop.clean();
		}
	}

	private void restartSecondHost(String kind) {
		breaks("start-host", "node2", kind);
		awaitWhole();
	}

	private void checkCopy(String source, String target, boolean saves) throws IOException {
		byte[] base = new byte[BASE];
		new Random().nextBytes(base);
		Files.write(this.folder.resolve("base"), base);
		// the label keeps hosts with builds from fetching the image in the background
		Files.writeString(this.folder.resolve("Dockerfile"),
				"FROM busybox\nLABEL org.testcontainers=true\nCOPY base /\nWORKDIR /bin\nCOPY version /\nWORKDIR /etc"
						+ "\nHEALTHCHECK --interval=2s CMD true");
		assertThat(buildAndRun("1", source, target)).isGreaterThan(BASE);
		Instant start = Instant.now();

		assertThat(buildAndRun("2", source, target)).isBetween(1L, 100_000L);

		String events = MoveLab.onDaemon(source,
				"events -f type=image --format {{.Action}} --since " + start + " --until " + Instant.now());
		assertThat(events.contains("save")).as(events).isEqualTo(saves);
		assertThat(MoveLab.onDaemon(source, "images --digests")).doesNotContain(ImageReference.COPY);
		MoveLab.onDaemon(target, "rmi layered:1");
		Path saved = this.folder.resolve("saved.tar");
		MoveLab.onDaemon(target, "save layered:2 -o", saved.toString());
		assertThat(Files.size(saved)).as("the copy is whole").isGreaterThan(BASE);
	}

	/** Returns the bytes that were sent. */
	private long buildAndRun(String version, String source, String target) throws IOException {
		Files.writeString(this.folder.resolve("version"), "version " + version);
		MoveLab.onDaemon(source, "build -q -t layered:" + version, this.folder.toString());
		long before = copied();
		assertThat(
				OverlayLab.docker("run --rm -e constraint:node==" + target + " layered:" + version + " cat /version"))
			.contains("version " + version);
		return copied() - before;
	}

	private static long copied() {
		return node1.send("GET", "/actuator/prometheus")
			.text()
			.lines()
			.filter((line) -> line.startsWith("dockermod_images_copied_bytes"))
			.mapToLong((line) -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
			.sum();
	}

}
