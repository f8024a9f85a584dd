package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * One command brings a project back on another host.
 */
class RestoreLabTests extends LabTests {

	private static final String IMAGE = lab.registry() + "/restored:1";

	private static final String SERVICE = "command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	@TempDir
	private Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		repair();
		MoveLab.clear();
		Lab.NODES.forEach((node) -> await(30)
			.until(() -> node1.send("DELETE", "/cluster/projects/blog/files?node=" + node).status() == 204));
		OverlayLab.tried("rmi -f " + IMAGE);
		Lab.NODES.forEach((host) -> MoveLab.onDaemon(host, "image prune --force"));
	}

	@Test
	@Tag("release-variants")
	void projectOfTheWebUiComesBackWithItsFilesItsImageAndItsAnonymousVolumes() throws IOException {
		String tar = backUpBlog();
		assertThat(dockermod(1, "backups", "restore", tar, "node2", "--start").err())
			.contains("still has containers, volumes or networks on node3");
		apply(Map.of("site.conf", "newer"));
		removeBlog();
		release("2");
		Dockermod restore = dockermod(0, "backups", "restore", tar, "node2", "--start");
		assertThat(restore.err()).contains("another image now", "*.before-restore");
		assertBlogRunsOn("node2");
		assertThat(node3.send("GET", "/cluster/projects/blog/files")
			.json()
			.at("/files/site.conf.before-restore")
			.asString()).isEqualTo("newer");
	}

	@Test
	@Tag("release-outages")
	void projectComesBackWhenItsHostAndItsImageAreGone() throws IOException {
		String tar = backUpBlog();
		breaks("kill-host", "node3");
		await(60).until(() -> node2.stateOf("node3").equals("lost"));
		List.of("node1", "node2").forEach((host) -> Docker.run(lab.engineSocket(host), null, "rmi", "-f", IMAGE));
		assertThat(dockermod(1, "backups", "restore", tar, "node2", "--start").err())
			.contains("dockermod nodes unregister node3");
		try {
			dockermod(0, "nodes", "unregister", "node3");
			assertThat(dockermod(0, "backups", "restore", tar, "node2", "--start").err()).isEmpty();
			assertBlogRunsOn("node2");
			assertThat(dockermod(0, "projects", "apply", "blog", "--dry-run").out()).containsPattern("db +keep");
		}
		finally {
			lab.run("start-host", "node3");
			await(60).until(() -> node1.send("POST", "/cluster/nodes/node3/register").status() < 300);
		}
	}

	@Test
	@Tag("release-outages")
	void restoreWhoseNodeDiesIsRolledBackAndCanBeRepeated() throws IOException {
		Path blog = MoveLab.project(this.folder, "blog",
				"services: {db: {image: busybox, %s, volumes: ['data:/data', './files:/files']}}\nvolumes: {data: {}}"
					.formatted(SERVICE));
		done(lab.compose("node3", blog, "up", "-d"));
		MoveLab.onDaemon("node3", "exec blog-db-1 sh -c", "echo rows >/data/file; cd /files; seq 20000 | xargs touch");
		String tar = this.folder.resolve("blog.tar").toString();
		dockermod(0, "backups", "create", "blog", "--stop", "-o", tar);
		removeBlog();
		FileSystemUtils.deleteRecursively(blog);

		CompletableFuture<Dockermod> restore = CompletableFuture.supplyAsync(
				() -> Dockermod.run(node1, "backups", "restore", tar, "node2", "--start"), Thread::startVirtualThread);
		await(120).pollInterval(Duration.ofMillis(10)).until(() -> Files.exists(blog.resolve("files")));
		// the paused helper keeps the restore from ending before the kill
		String filler = MoveLab.onDaemon("node2", "ps -q -f name=dockermod-helper-.*-folders");
		MoveLab.onDaemon("node2", "pause " + filler);
		breaks("kill", "node2");
		MoveLab.onDaemon("node2", "unpause " + filler);
		assertThat(restore).succeedsWithin(Duration.ofMinutes(2)).matches((command) -> command.status() != 0);
		assertThat(MoveLab.containers("node2")).anyMatch((name) -> name.endsWith("-folders"));

		repair();
		await(120).until(() -> MoveLab.containers("node2").isEmpty()
				&& MoveLab.oldVolumes("node2").stream().noneMatch((name) -> name.startsWith("blog.dockermod-old")));
		assertThat(MoveLab.volumes("node2")).doesNotContain("blog_data");
		assertThat(blog).doesNotExist();
		await(60).untilAsserted(() -> dockermod(0, "backups", "restore", tar, "node2", "--start", "--dry-run"));
		dockermod(0, "backups", "restore", tar, "node2", "--start");
		assertThat(MoveLab.onDaemon("node2", "exec blog-db-1 sh -c", "echo $(cat /data/file; ls /files | wc -l)"))
			.isEqualTo("rows 20000");
	}

	@Test
	@Tag("release-variants")
	void filesOfAUserFollowARestoreWithoutAStart() {
		Person ann = Person.of(node1, this.folder, "ann", "user");
		ObjectNode draft = Http.JSON.createObjectNode();
		draft.putObject("files")
			.put("compose.yaml", "services: {db: {image: busybox, %s, volumes: ['data:/data']}}\nvolumes: {data: {}}"
				.formatted(SERVICE));
		String path = "/cluster/projects/blog/";
		assertThat(ann.send(node1, "POST", path + "up?node=node3", draft.toString()).text())
			.contains("{\"done\":true}");
		docker("exec blog-db-1 touch /data/rows");
		String tar = this.folder.resolve("blog.tar").toString();
		dockermod(0, "backups", "create", "blog", "--stop", "-o", tar);
		ann.send(node1, "POST", path + "down", null);
		docker("volume rm blog_data");

		dockermod(0, "backups", "restore", tar, "node2");
		ObjectNode opened = ((ObjectNode) ann.send(node1, "GET", path + "files", null).json()).retain("files",
				"versions");
		assertThat(ann.send(node1, "POST", path + "up", opened.toString()).text()).contains("{\"done\":true}");
		assertThat(MoveLab.onDaemon("node2", "exec blog-db-1 ls /data")).isEqualTo("rows");
		ann.send(node1, "POST", path + "down", null);
		assertThat(ann.send(node1, "DELETE", path + "files", null).status()).isEqualTo(204);
	}

	@Test
	@Tag("release-variants")
	void backupOfAUserHasNoFilesOfTheAdministratorsNamesake() throws IOException {
		apply(Map.of("compose.yaml",
				"services: {db: {image: busybox, %s, environment: [WORD=secret]}}".formatted(SERVICE)));
		removeBlog();
		Path blog = MoveLab.project(this.folder, "blog",
				"services: {db: {image: busybox, %s, volumes: ['data:/data']}}\nvolumes: {data: {}}"
					.formatted(SERVICE));
		done(Person.of(node1, this.folder, "ann", "user")
			.docker(node3, "compose", "--project-directory", blog.toString(), "up", "-d"));
		assertThat(MoveLab.hostOf("blog-db-1")).isEqualTo("node3");
		assertThat(node1.send("POST", "/cluster/backups?live=true", "{\"project\": \"blog\"}").text())
			.contains("blog_data")
			.doesNotContain("WORD=secret");
	}

	@Test
	@Tag("release-variants")
	void projectInAFolderKeepsItAfterAnApplyAndGetsItsLostDataBack() throws IOException {
		String services = """
				services:
				  db: {image: busybox, %1$s, environment: [WORD], volumes: ['./db:/data']}
				  debug: {image: busybox, %1$s, profiles: [debug]}
				""".formatted(SERVICE);
		Path blog = MoveLab.project(this.folder, "blog", services);
		Files.writeString(blog.resolve(".env"), "WORD=first");
		Files.writeString(blog.resolve("Dockerfile"), "FROM busybox");
		done(lab.compose("node3", blog, "up", "-d"));
		apply(Map.of(".env", "WORD=second", "conf/sites/blog.conf", "new"));
		assertThat(blog.resolve("conf/sites/blog.conf")).hasContent("new");
		docker("exec blog-db-1 touch /data/rows");
		String tar = this.folder.resolve("blog.tar").toString();
		dockermod(0, "backups", "create", "blog", "--stop", "-o", tar);
		assertThat(node1
			.send("POST", "/cluster/backups?live=true&images=false",
					"{\"project\": \"blog\", \"leave\": [\"" + blog + "/.env\"]}")
			.text()).contains("compose.yaml").doesNotContain("second");
		apply(Map.of(".env", "WORD=third"));
		done(lab.compose("node3", blog, "up", "-d", "debug"));
		String withDebug = this.folder.resolve("debug.tar").toString();
		dockermod(0, "backups", "create", "blog", "--live", "-o", withDebug);
		removeBlog();
		FileSystemUtils.deleteRecursively(blog.resolve("db"));
		Files.delete(blog.resolve("Dockerfile"));
		Files.delete(blog.resolve(".env"));

		dockermod(0, "backups", "restore", tar, "node2", "--start");
		assertThat(MoveLab.onDaemon("node2", "exec blog-db-1 sh -c", "echo $WORD $(ls /data)"))
			.isEqualTo("second rows");
		assertThat(blog.resolve("Dockerfile")).exists();
		assertThat(blog.resolve(".env.before-restore")).hasContent("WORD=third");
		removeBlog();
		FileSystemUtils.deleteRecursively(blog);
		assertThat(dockermod(4, "backups", "restore", withDebug, "node1", "--start").err())
			.contains("blog-debug-1 ran at the time");
	}

	/** The image has an anonymous volume, and the service has a named one and a file. */
	private String backUpBlog() {
		release("1");
		apply(Map.of("site.conf", "first", "compose.yaml",
				"""
						services:
						  db: {image: '%s', pull_policy: always, %s, scale: 2, volumes: ['data:/data', './site.conf:/site.conf:ro']}
						volumes: {data: {}}
						"""
					.formatted(IMAGE, SERVICE)));
		for (String replica : List.of("1", "2")) {
			MoveLab.onDaemon("node3", "exec blog-db-" + replica + " sh -c",
					"echo " + replica + " >/own/file; echo rows >/data/file");
		}
		String tar = this.folder.resolve("blog.tar").toString();
		dockermod(0, "backups", "create", "blog", "--stop", "-o", tar);
		return tar;
	}

	private static void assertBlogRunsOn(String host) {
		assertThat(MoveLab.containers(host)).containsExactlyInAnyOrder("blog-db-1", "blog-db-2");
		for (String replica : List.of("1", "2")) {
			assertThat(MoveLab.onDaemon(host, "exec blog-db-" + replica + " sh -c",
					"echo $VERSION $(cat /own/file /data/file /site.conf)"))
				.isEqualTo("1 " + replica + " rows first");
		}
	}

	private static void release(String version) {
		done(Docker.run(lab.engineSocket("node1"), "FROM busybox\nVOLUME /own\nENV VERSION=" + version, "build", "-q",
				"-t", IMAGE, "-"));
		MoveLab.onDaemon("node1", "push -q " + IMAGE);
		docker("pull -q " + IMAGE);
	}

	private static void apply(Map<String, String> files) {
		String path = "/cluster/projects/blog/%s?node=node3";
		ObjectNode draft = ((ObjectNode) node1.send("GET", path.formatted("files")).json()).retain("files", "versions",
				"onHost");
		files.forEach(draft.withObjectProperty("files")::put);
		assertThat(node1.send("POST", path.formatted("up"), draft.toString()).text()).contains("{\"done\":true}");
	}

	private static void removeBlog() {
		MoveLab.clear();
		lab.nodes()
			.forEach((node) -> await(30).until(() -> node.send("GET", "/volumes").json().path("Volumes").isEmpty()
					&& node.send("GET", "/cluster/containers").json().path("containers").isEmpty()));
	}

	private static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
