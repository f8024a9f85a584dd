package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An archive brings back what ran, with one command, after its host or its images are
 * gone.
 */
class LostHostLabTests extends AbstractRestoreLabTests {

	@Test
	@Tag("release-outages")
	void eachProjectOfAHostComesBackWithOneCommand() throws IOException {
		String spread = backUpSpreadProject();
		String built = backUpBuiltProjectAfterAnEdit();
		Person ann = Person.of(node1, this.folder, "ann", "user");
		String ofUser = backUpProjectOf(ann);
		setSecret("shop", "changed");
		breaks("kill-host", "node3");
		await(60).until(() -> node1.stateOf("node3").equals("lost"));
		for (String host : List.of("node1", "node2")) {
			MoveLab.onDaemon(host, "images -q blog-web")
				.lines()
				.distinct()
				.forEach((id) -> MoveLab.onDaemon(host, "rmi -f " + id));
		}
		FileSystemUtils.deleteRecursively(this.folder.resolve("blog"));
		try {
			dockermod(0, "nodes", "unregister", "node3");

			dockermod(0, "backups", "restore", built, "--start");
			assertThat(sh("blog-web-1", "echo $VERSION $WORD $(cat /d/rows)")).isEqualTo("1 ran pages");

			assertThat(dockermod(1, "backups", "restore", ofUser, "--start").err()).contains("--successor");
			dockermod(0, "nodes", "unregister", "node3", "--successor", "node2");
			dockermod(0, "backups", "restore", ofUser, "--start");
			assertThat(MoveLab.containers("node2")).contains("notes-db-1");
			assertThat(done(ann.docker(node1, "exec", "notes-db-1", "cat", "/d/rows", "/own/file")).lines())
				.containsExactly("notes", "own");

			assertThat(dockermod(0, "backups", "restore", spread, "--replace").err())
				.contains("The secret WORD was set after the backup");
			assertThat(sh("shop-db-1", "cat /d/rows")).isEqualTo("rows");
			assertReplicasHaveTheirFiles();
			assertThat(dockermod(0, "projects", "apply", "shop", "--dry-run").out()).containsPattern("db +keep")
				.containsPattern("web +keep");
		}
		finally {
			ann.send(node1, "POST", "/cluster/projects/notes/down", null);
			ann.send(node1, "DELETE", "/cluster/projects/notes/files", null);
			lab.run("start-host", "node3");
			await(60).until(() -> node1.send("POST", "/cluster/nodes/node3/register").status() < 300);
			node1.send("POST", "/cluster/backups/successors", "{\"node3\": \"node3\"}");
		}
	}

	@Test
	@Tag("release-variants")
	void replicasWithAnonymousVolumesSpreadAgain() throws IOException {
		String tar = backUpSpreadProject();
		done(lab.docker("node1", "compose", "-p", "shop", "down", "--volumes"));
		docker("secret rm shop/WORD");
		assertThat(dockermod(1, "backups", "restore", tar, "--start", "--dry-run").err()).contains("no secret WORD");
		setSecret("shop", "the-word");
		dockermod(0, "backups", "restore", tar, "--start");
		assertReplicasHaveTheirFiles();
		assertThat(Stream.of(1, 2, 3).map((number) -> MoveLab.hostOf("shop-web-" + number))).doesNotHaveDuplicates();
	}

	@Test
	@Tag("release-variants")
	void dumpComesBackAlthoughTheImageOfAnotherServiceIsLost() throws IOException {
		Path wiki = write("wiki", 7,
				"services: {db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}, web: {build: ., IDLE}}\nvolumes: {data: {}}");
		deploy(0, "node1", wiki);
		sh("wiki-db-1", "echo rows >/d/rows");
		String tar = this.folder.resolve("wiki.tar").toString();
		dockermod(0, "backups", "create", "wiki", "--no-images", "-o", tar);
		done(lab.docker("node1", "compose", "-p", "wiki", "down", "--volumes"));
		docker("rmi -f " + docker("images -q wiki-web:latest").strip());

		assertThat(dockermod(4, "backups", "restore", tar, "--start").err()).contains("The data is restored",
				"'dockermod deploy'");
		deploy(0, "node1", wiki);
		assertThat(sh("wiki-db-1", "cat /d/rows")).isEqualTo("rows");
	}

	@Test
	@Tag("release-variants")
	void otherDataComesBackAlthoughOneDumpDoesNotLoad() throws IOException {
		deploy(0, "node1", write("wiki", 1, """
				services:
				  bad: {image: busybox, IDLE, volumes: ['bad:/d'], DUMPED}
				  db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}
				  web: {image: busybox, IDLE, volumes: ['uploads:/d']}
				volumes: {bad: {}, data: {}, uploads: {}}
				"""));
		List<String> all = List.of("wiki-bad-1", "wiki-db-1", "wiki-web-1");
		all.forEach((name) -> sh(name, "echo rows >/d/rows"));
		String tar = backUp("wiki");
		done(lab.docker("node1", "compose", "-p", "wiki", "down", "--volumes"));

		assertThat(dockermod(4, "backups", "restore", tar, "--start", "--load", "bad=cat >/d/rows; false").err())
			.contains("The database of wiki-bad-1 is not restored", "--replace");
		assertThat(MoveLab.containers("node1")).contains("wiki-db-1").doesNotContain("wiki-bad-1", "wiki-web-1");
		assertThat(sh("wiki-db-1", "cat /d/rows")).isEqualTo("rows");
		assertThat(MoveLab.folderOf("node1", "wiki_uploads").resolve("rows")).hasContent("rows");
		assertThat(dockermod(4, "backups", "create", "wiki", "--dry-run").err())
			.contains("the dump of the service bad");
		dockermod(0, "backups", "restore", tar, "--replace");
		assertThat(all).allSatisfy((name) -> assertThat(sh(name, "cat /d/rows")).isEqualTo("rows"));
	}

	@Test
	@Tag("release-variants")
	void dumpIsLoadedAlthoughOtherDatabasesLackTheirPortImageOrHost() throws IOException {
		String image = lab.registry() + "/never-pushed:1";
		done(Docker.run(lab.engineSocket("node1"), "FROM busybox\nENV GONE=1", "build", "-q", "-t", image, "-"));
		deploy(0, "node1",
				write("wiki", 1,
						"""
								services:
								  port: {image: busybox, IDLE, volumes: ['port:/d'], DUMPED, ports: ['18431:80']}
								  behind: {image: busybox, IDLE, volumes: ['behind:/d'], DUMPED, depends_on: [port]}
								  image: {image: '%s', IDLE, volumes: ['image:/d'], DUMPED}
								  host: {image: busybox, IDLE, volumes: ['host:/d'], DUMPED, network_mode: none, environment: ['constraint:node==node3']}
								  well: {image: busybox, IDLE, volumes: ['well:/d'], DUMPED}
								volumes: {port: {}, behind: {}, image: {}, host: {}, well: {}}
								"""
							.formatted(image)));
		List<String> failing = List.of("wiki-port-1", "wiki-behind-1", "wiki-image-1", "wiki-host-1");
		failing.forEach((name) -> sh(name, "echo rows >/d/rows"));
		sh("wiki-well-1", "echo rows >/d/rows");
		String whole = backUp("wiki");
		String tar = this.folder.resolve("small.tar").toString();
		dockermod(0, "backups", "create", "wiki", "--no-images", "-o", tar);
		done(lab.docker("node1", "compose", "-p", "wiki", "down", "--volumes"));
		MoveLab.onDaemon("node1", "rmi -f " + MoveLab.onDaemon("node1", "images -q " + image));
		MoveLab.onDaemon("node1", "run -d --name other -p 18431:80 busybox sleep 1000");
		try {
			dockermod(0, "nodes", "unregister", "node3");
			assertThat(dockermod(4, "backups", "restore", tar, "--start").err()).contains(failing)
				.contains("service port does not start", "cannot pull " + image, "constraints of the service host")
				.doesNotContain("Nothing has changed");
		}
		finally {
			await(60).until(() -> node1.send("POST", "/cluster/nodes/node3/register").status() < 300);
		}
		assertThat(MoveLab.containers("node1")).doesNotContainAnyElementsOf(failing);
		assertThat(sh("wiki-well-1", "cat /d/rows")).isEqualTo("rows");

		docker("rm -f other");
		docker("volume rm wiki_host");
		dockermod(0, "backups", "restore", whole, "--replace");
		assertThat(failing).allSatisfy((name) -> assertThat(sh(name, "cat /d/rows")).isEqualTo("rows"));
		docker("rm -f wiki-image-1");
		docker("rmi " + image);
	}

	private String backUpSpreadProject() throws IOException {
		setSecret("shop", "the-word");
		deploy(0, "node3", write("shop", 1, """
				services:
				  db: {image: busybox, IDLE, environment: ['WORD=${WORD:?}'], volumes: ['data:/d'], DUMPED}
				  web: {image: busybox, IDLE, scale: 3, volumes: [/own]}
				volumes: {data: {}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				"""), "--from-checkout");
		sh("shop-db-1", "echo rows >/d/rows");
		List.of("1", "2", "3").forEach((number) -> sh("shop-web-" + number, "echo " + number + " >/own/file"));
		return backUp("shop");
	}

	private static void assertReplicasHaveTheirFiles() {
		List.of("1", "2", "3")
			.forEach((number) -> assertThat(sh("shop-web-" + number, "cat /own/file")).isEqualTo(number));
	}

	private String backUpBuiltProjectAfterAnEdit() throws IOException {
		String compose = "services: {web: {build: ., IDLE, environment: [WORD=%s], volumes: ['./pages:/d']}}";
		deploy(0, "node3", write("blog", 1, compose.formatted("ran")));
		sh("blog-web-1", "echo pages >/d/rows");
		write("blog", 2, compose.formatted("edited"));
		return backUp("blog");
	}

	private String backUpProjectOf(Person user) {
		ObjectNode draft = Http.JSON.createObjectNode();
		draft.putObject("files")
			.put("compose.yaml", expand(
					"services: {db: {image: busybox, IDLE, volumes: ['data:/d', /own], DUMPED, environment: ['constraint:node==node3']}}\nvolumes: {data: {}}"));
		assertThat(user.send(node1, "POST", "/cluster/projects/notes/up?node=node3", draft.toString()).text())
			.contains("{\"done\":true}");
		sh("notes-db-1", "echo notes >/d/rows; echo own >/own/file");
		return backUp("notes");
	}

}
