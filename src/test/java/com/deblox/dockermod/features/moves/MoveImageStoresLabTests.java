package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compose projects move between the classic image store of {@code node1} and the
 * containerd store of {@code node3}, and compose then finds nothing to change.
 */
@Tag("release-variants")
class MoveImageStoresLabTests extends LabTests {

	private static final Path NEWEST = Path.of("/var/cache/dockermod-lab/compose/bin/docker-compose");

	private static final String SERVICE = "{image: '%s', command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}}";

	private static final String PULLED = lab.registry() + "/stores:1";

	@TempDir
	private Path folder;

	@AfterEach
	void clear() {
		MoveLab.clear();
		for (String image : List.of("stores-a", "stores-b", PULLED)) {
			node1.send("DELETE", "/images/" + image + "?force=1");
		}
		lab.engines().forEach((engine) -> engine.post("/images/prune", ""));
	}

	/** Each store names the image first under one tag, so the two tags have two ids. */
	@Test
	void projectWhenMovedInBothDirectionsIsUpToDateForCompose() throws IOException {
		String archive = this.folder.resolve("image.tar").toString();
		MoveLab.onDaemon("node1", "save -o", archive, build("stores-a"));
		String loaded = MoveLab.onDaemon("node3", "load -q -i", archive);
		OverlayLab.done(lab.docker("node3", "tag", loaded.substring(loaded.indexOf("sha256:")), "stores-b"));
		Path project = MoveLab.project(this.folder, "stores",
				"services: {a: %s, b: %s}".formatted(SERVICE.formatted("stores-a"), SERVICE.formatted("stores-b")));
		OverlayLab.done(lab.compose("node1", project, "up", "-d"));
		assertThat(OverlayLab.docker("image inspect -f {{.Id}} stores-a stores-b").lines()).doesNotHaveDuplicates();
		checkUpToDate(project);

		for (String host : List.of("node3", "node1")) {
			move(project, host);
		}
		Set<String> ids = idsOfEngines();
		Dockermod update = Dockermod.run(node2, "update", "--project", "stores");
		assertThat(update.status()).as(update.err()).isZero();
		assertThat(idsOfEngines()).as("an update finds no newer image").isEqualTo(ids);
	}

	/** The containerd store does not pull the layer of busybox, which it has unpacked. */
	@Test
	void projectWhenItsHostCannotSendTheImageGetsItFromTheRegistry() throws IOException {
		build(PULLED);
		MoveLab.onDaemon("node1", "push", PULLED);
		OverlayLab.docker("rmi " + PULLED);
		Path project = MoveLab.project(this.folder, "stores", "services: {a: " + SERVICE.formatted(PULLED) + "}");
		up(composes().getLast(), lab.engineSocket("node3"), project);
		await(30).until(() -> node2.listedIds().size() == 1);

		move(project, "node1");
		assertThat(MoveLab.inspect("node1", "stores-a-1").at("/Config/Image").asString()).isEqualTo(PULLED);
		move(project, "node3");
	}

	private String build(String tag) throws IOException {
		Files.writeString(this.folder.resolve("Dockerfile"), "FROM busybox\nLABEL name=" + tag);
		return OverlayLab.done(lab.docker("node1", "build", "-q", "-t", tag, this.folder.toString()));
	}

	private static void move(Path project, String host) {
		MoveLab.move(node2, MoveLab.order("project", "stores", host));
		assertThat(MoveLab.hostOf("stores-a-1")).isEqualTo(host);
		checkUpToDate(project);
	}

	private static void checkUpToDate(Path project) {
		Set<String> ids = idsOfEngines();
		for (String compose : composes()) {
			for (String node : Lab.NODES) {
				up(compose, lab.socket(node), project);
				assertThat(idsOfEngines()).as(compose + " through " + node).isEqualTo(ids);
			}
		}
	}

	private static List<String> composes() {
		return Files.exists(NEWEST) ? List.of("docker compose", NEWEST.toString()) : List.of("docker compose");
	}

	private static void up(String compose, String socket, Path project) {
		OverlayLab.done(Docker.other(socket, (compose + " --project-directory " + project + " up -d").split(" ", -1)));
	}

}
