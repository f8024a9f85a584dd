package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.helpers.OddFiles;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The folders and files of a host move with their containers, and never replace other
 * files. At the path {@link #OWN}, the third host has other contents than the first two.
 */
@Tag("release-variants")
class MoveFoldersLabTests extends LabTests {

	private static final Path OWN = lab.folder().resolve("own");

	/** The same path on the third host, as this machine sees it. */
	private static final Path THIRD = lab.folder().resolve("node3/own");

	@BeforeAll
	static void oneHostHasItsOwnFolder() {
		MoveLab.clear();
		lab.run("start-host", "node3", "--own-folder");
	}

	@AfterAll
	static void allHostsShareTheDisk() {
		lab.run("start-host", "node3");
		awaitWhole();
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		Lab.execute(List.of("find", OWN.toString(), THIRD.toString(), "-mindepth", "1", "-delete"));
	}

	@Test
	void foldersAndFilesOfAProjectComeAlong() throws IOException {
		Path shop = MoveLab.project(OWN, "shop", """
				services:
				  web:
				    image: busybox
				    command: [sh, -c, "trap 'echo stopped >/site/last; exit 0' TERM; sleep 100000 & wait"]
				    healthcheck: {test: [CMD, "true"], interval: 500ms}
				    volumes: ["./site:/site", "../srv/data:/data", "../etc/web.conf:/etc/web.conf:ro"]
				""");
		OddFiles.make(Files.createDirectories(OWN.resolve("srv/data")));
		Files.writeString(Files.createDirectory(OWN.resolve("etc")).resolve("web.conf"), "port 80");
		Files.writeString(OWN.resolve("etc/other.conf"), "not mounted");
		MoveLab.onDaemon("node1", "compose --project-directory " + shop + " up -d --wait");

		MoveLab.move(node2, MoveLab.order("project", "shop", "node3"));
		MoveLab.checkOnlyOn("node3", List.of("shop-web-1"), List.of());
		for (String path : List.of("shop", "srv/data")) {
			assertThat(OddFiles.describe(THIRD.resolve(path))).as(path)
				.containsExactlyElementsOf(OddFiles.describe(OWN.resolve(path)));
		}
		assertThat(THIRD.resolve("etc").toFile().list()).containsExactly("web.conf");
		assertThat(MoveLab.onDaemon("node3", "exec shop-web-1 cat /site/last /etc/web.conf").lines())
			.containsExactly("stopped", "port 80");
	}

	@Test
	void dataBehindALinkComeAlong() throws IOException {
		Path shop = MoveLab.project(OWN, "shop", """
				services:
				  web:
				    image: busybox
				    command: sleep 100000
				    stop_signal: SIGKILL
				    healthcheck: {test: [CMD, "true"], interval: 500ms}
				    volumes: ["./data/photos:/photos"]
				""");
		Files.writeString(Files.createDirectories(OWN.resolve("disk/photos")).resolve("file"), "first");
		Files.createSymbolicLink(shop.resolve("data"), Path.of("../disk"));
		MoveLab.onDaemon("node1", "compose --project-directory " + shop + " up -d");
		MoveLab.move(node2, MoveLab.order("project", "shop", "node3"));
		assertThat(MoveLab.onDaemon("node3", "exec shop-web-1 cat /photos/file")).isEqualTo("first");
	}

	@Test
	void fullDiskLosesNothingAndIsNamed() throws IOException {
		Path data = Files.createDirectory(OWN.resolve("data"));
		Files.write(Files.createDirectory(THIRD.resolve("data")).resolve("large"), new byte[3 << 20]);
		MoveLab.run("node3", "web", "-v " + data + ":/data " + MoveLab.HEALTHY, MoveLab.IDLE);
		Path tar = OWN.resolve("web.tar");
		assertThat(Dockermod.run(node2, "backups", "create", "web", "--live", "-o", tar.toString()).status()).isZero();
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", data.toString()));
		try {
			String error = "The disk of " + data + "/large on node1 is full";
			assertThat(MoveLab.end(node2, MoveLab.begin(node2, MoveLab.order("container", "web", "node1"))).toString())
				.contains("undone", error);
			assertThat(MoveLab.onDaemon("node3", "exec web stat -c %s /data/large")).isEqualTo(String.valueOf(3 << 20));
			assertThat(Dockermod.run(node2, "backups", "restore", "--folders", tar.toString(), "node1").err())
				.contains(error);
			assertThat(Dockermod.run(node2, "backups", "create", "web", "--stop", "-o", data + "/web.tar").err())
				.contains(data + "/web.tar (No space left on device)");
			assertThat(data).isEmptyDirectory();
			await(60).until(() -> MoveLab.inspect("node3", "web").at("/State/Running").asBoolean());
		}
		finally {
			Lab.execute(List.of("umount", "--lazy", data.toString()));
		}
	}

	@Test
	void dataOfAnotherProjectInTheFolderStayWhileItWrites() throws IOException {
		String service = "services: {app: {image: busybox, command: [sh, -c, 'while usleep 20000; do echo >>/data/log; done'], "
				+ "stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}, volumes: ['./%s:/data']}}";
		Path apps = MoveLab.project(OWN, "wiki", service.formatted("wiki"));
		Path photos = Files.writeString(apps.resolve("photos.yaml"), service.formatted("photos"));
		MoveLab.onDaemon("node1", "compose --project-directory " + apps + " up -d");
		MoveLab.onDaemon("node1", "compose -p photos -f " + photos + " up -d");
		MoveLab.move(node2, MoveLab.order("project", "wiki", "node3"));
		assertThat(THIRD.resolve("wiki").toFile().list()).containsExactlyInAnyOrder("compose.yaml", "photos.yaml",
				"wiki");
		assertThat(MoveLab.containers("node1")).containsExactly("photos-app-1");
	}

	@Test
	void moveWhenTheTargetHasFilesThereIsRefusedUnlessTheFolderIsLeft() throws IOException {
		Path data = runWithFolder();
		Files.writeString(Files.createDirectory(THIRD.resolve("data")).resolve("file"), "third");
		List<String> before = OddFiles.describe(THIRD.resolve("data"));
		ObjectNode order = MoveLab.order("container", "web", "node3");
		Answer refused = MoveLab.ask(node2, order);
		assertThat(refused.status()).as(refused.toString()).isEqualTo(409);
		assertThat(refused.text()).contains(data.toString());
		MoveLab.checkOnlyOn("node1", List.of("web"), List.of());

		order.putArray("leave").add(data.toString());
		MoveLab.move(node2, order);
		assertThat(MoveLab.onDaemon("node3", "exec web cat /data/file")).isEqualTo("third");
		assertThat(OddFiles.describe(THIRD.resolve("data"))).isEqualTo(before);
		assertThat(data.resolve("file")).hasContent("first");
	}

	@Test
	void folderThatBothHostsShareStays() throws IOException {
		Path data = runWithFolder();
		JsonNode order = MoveLab.order("container", "web", "node2");
		JsonNode preview = MoveLab.post(node3, "/cluster/moves?preview=true", order).json();
		assertThat(preview.path("staying").findValuesAsString("name")).as(preview.toString())
			.containsExactly(data.toString());
		MoveLab.move(node3, order);
		assertThat(MoveLab.onDaemon("node2", "exec web cat /data/file")).isEqualTo("first");
		assertThat(data.toFile().list()).containsExactly("file");
	}

	@Test
	void moveWhenItIsCancelledLeavesNoFilesAtTheTarget() throws IOException {
		Path data = runWithFolder();
		Lab.execute(List.of("dd", "if=/dev/urandom", "of=" + data.resolve("large"), "bs=1M", "count=200"));
		JsonNode before = MoveLab.inspect("node1", "web");
		String id = MoveLab.begin(node2, MoveLab.order("container", "web", "node3"));
		Answer cancel = node2.send("DELETE", "/cluster/moves/" + id);
		assertThat(cancel.status()).as(cancel.toString()).isEqualTo(202);
		assertThat(MoveLab.end(node2, id).path("state").asString()).isEqualTo("undone");
		MoveLab.checkOnlyOn("node1", List.of("web"), List.of());
		assertThat(MoveLab.inspect("node1", "web").at("/State/StartedAt")).isEqualTo(before.at("/State/StartedAt"));
		assertThat(OddFiles.describe(THIRD)).noneMatch((line) -> line.contains(" -rw"));
		MoveLab.move(node2, MoveLab.order("container", "web", "node3"));
		assertThat(THIRD.resolve("data/large")).hasSize(200 << 20);
	}

	private static Path runWithFolder() throws IOException {
		Path data = Files.createDirectory(OWN.resolve("data"));
		Files.writeString(data.resolve("file"), "first");
		MoveLab.run("node1", "web", "-v " + data + ":/data " + MoveLab.HEALTHY, MoveLab.IDLE);
		return data;
	}

}
