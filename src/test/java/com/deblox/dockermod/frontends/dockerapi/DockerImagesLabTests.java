package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ordinary docker command with images: whichever node gets the request, and whichever
 * has the image.
 */
class DockerImagesLabTests extends LabTests {

	@TempDir
	private Path folder;

	private String image = "";

	@BeforeEach
	void nameTheImage() {
		this.image = lab.registry() + "/team/images:1";
	}

	@AfterEach
	void forgetTheImages() {
		removeContainers();
		for (LabDaemon engine : lab.engines()) {
			for (String name : List.of(this.image, "team/built:1", "team/committed:1", "team/loaded:1")) {
				engine.delete("/images/" + name + "?force=1");
			}
		}
	}

	@Test
	void tagWhenPushedPulledAndRemovedAppliesToAllNodes() {
		docker("node1", "tag", "busybox", this.image);
		assertThat(holders(this.image)).containsExactlyElementsOf(Lab.NODES);
		assertThat(docker("node2", "push", this.image)).contains("digest");
		docker("node3", "rmi", this.image);
		assertThat(holders(this.image)).isEmpty();
		assertThat(lab.docker("node2", "rmi", this.image).output()).contains("No such image");
		// a pull leaves out a node whose daemon pauses
		await(60).untilAsserted(() -> {
			assertThat(docker("node2", "pull", this.image)).contains("Pulling from", "Digest");
			assertThat(holders(this.image)).containsExactlyElementsOf(Lab.NODES);
		});
	}

	@Test
	void imageWhenOnlyOneNodeHasItIsServedByAllNodes() {
		lab.engine("node3").post("/images/busybox/tag?repo=" + this.image.replaceAll(":1$", "") + "&tag=1", "");
		assertThat(docker("node1", "image", "inspect", "-f", "{{.RepoTags}}", this.image)).contains(this.image);
		assertThat(docker("node1", "history", "-q", this.image)).isNotBlank();
		Path saved = this.folder.resolve("saved.tar");
		docker("node1", "save", "-o", saved.toString(), this.image);
		assertThat(saved).isNotEmptyFile();
		assertThat(docker("node2", "push", this.image)).contains("digest");
	}

	@Test
	@Tag("release-variants")
	void imageOfOneHostWhenNamedByItsDigestOrMountedRunsOnAllHosts() {
		docker("node1", "tag", "busybox", this.image);
		docker("node1", "push", this.image);
		docker("node1", "rmi", this.image);
		String digest = lab.engine("node1")
			.post("/images/create?fromImage=" + this.image.replaceAll(":1$", "") + "&tag=1", "")
			.text()
			.replaceAll("(?s).*Digest: (sha256:[0-9a-f]+).*", "$1");
		String pinned = this.image + "@" + digest;
		for (String node : Lab.NODES) {
			docker(node, "image", "inspect", pinned);
			String host = "constraint:node==" + node;
			assertThat(docker("node2", "run", "--rm", "-e", host, pinned, "echo", node).strip()).isEqualTo(node);
			assertThat(docker("node2", "run", "--rm", "-e", host, "--mount",
					"type=image,source=" + this.image + ",target=/mounted", "busybox", "ls", "/mounted/bin/busybox"))
				.contains("/mounted/bin/busybox");
		}
		// the containerd store keeps a digest as a name of its own
		lab.engine("node3").delete("/images/" + this.image.replaceAll(":1$", "@") + digest + "?force=1");
	}

	@Test
	void pullWhenImageIsMissingFails() {
		Docker pull = lab.docker("node1", "pull", lab.registry() + "/team/missing:1");
		assertThat(pull.exit()).isNotZero();
		assertThat(pull.output()).contains("team/missing:1").contains("not found");
	}

	@Test
	void loadBringsImageToAllNodes() throws IOException {
		lab.engine("node2").post("/images/busybox/tag?repo=team/loaded&tag=1", "");
		Path saved = this.folder.resolve("saved.tar");
		docker("node1", "save", "-o", saved.toString(), "team/loaded:1");
		docker("node1", "rmi", "team/loaded:1");
		await(60).untilAsserted(() -> {
			assertThat(docker("node3", "load", "-i", saved.toString()).lines())
				.containsOnlyOnce("Loaded image: team/loaded:1");
			assertThat(holders("team/loaded:1")).containsExactlyElementsOf(Lab.NODES);
		});
		Files.write(saved, new byte[10_000]);
		assertThat(lab.docker("node1", "load", "-i", saved.toString()).exit()).isNotZero();
	}

	@Test
	void runWhenImageWasBuiltUsesItsNode() throws IOException {
		Path context = Files.createDirectory(this.folder.resolve("context"));
		Files.writeString(context.resolve("Dockerfile"), "FROM busybox\nCOPY said /said\nCMD [\"cat\", \"/said\"]\n");
		Files.writeString(context.resolve("said"), "built in the cluster");
		String printed = Lab.execute(List.of("sh", "-c", "DOCKER_CONFIG=/nonexistent DOCKER_BUILDKIT=0 docker -H "
				+ lab.socket("node1") + " build -t team/built:1 " + context));
		assertThat(printed).contains("Successfully tagged team/built:1");
		assertThat(holders("team/built:1")).contains("node1");
		for (String node : Lab.NODES) {
			assertThat(docker(node, "run", "--rm", "--pull", "never", "team/built:1"))
				.isEqualTo("built in the cluster");
		}
	}

	@Test
	void buildWhenBuildKitIsUsedReadsSecretThroughSession() throws IOException {
		Path context = Files.createDirectory(this.folder.resolve("buildkit"));
		Files.writeString(context.resolve("Dockerfile"), """
				FROM busybox
				COPY said /said
				RUN --mount=type=secret,id=word cat /said /run/secrets/word > /told
				CMD ["cat", "/told"]
				""");
		Files.writeString(context.resolve("said"), "built by ");
		Path secret = Files.writeString(this.folder.resolve("word"), "BuildKit " + System.nanoTime());
		Docker build = Docker.other(lab.socket("node2"), "env", "DOCKER_BUILDKIT=1", "docker", "build", "--no-cache",
				"--network", "none", "--progress", "plain", "--secret", "id=word,src=" + secret, "-t", "team/built:1",
				context.toString());
		assertThat(build.exit()).as(build.output()).isZero();
		assertThat(holders("team/built:1")).contains("node2");
		assertThat(docker("node1", "run", "--rm", "team/built:1")).isEqualTo("built by " + Files.readString(secret));
	}

	@Test
	@Tag("release-variants")
	void runWhenImageWasCommittedWorks() {
		lab.docker("node1", "run", "--name", "worked", "busybox", "sh", "-c", "echo done > /result");
		docker("node2", "commit", "worked", "team/committed:1");
		assertThat(holders("team/committed:1")).isNotEmpty();
		for (String node : Lab.NODES) {
			assertThat(docker(node, "run", "--rm", "team/committed:1", "cat", "/result").strip()).isEqualTo("done");
		}
	}

	@Test
	void containersWhenNetworkIsSharedResolveNames() {
		docker("node2", "network", "create", "shop");
		try {
			String ofDaemon = lab.engine("node2").get("/networks/shop").json().path("Id").asString();
			assertThat(docker("node1", "network", "inspect", "-f", "{{.Name}}", ofDaemon).strip()).isEqualTo("shop");
			docker("node1", "run", "-d", "--network", "shop", "--name", "first", "-e", "constraint:node==node2",
					"busybox", "sleep", "3600");
			for (String node : Lab.NODES) {
				assertThat(docker(node, "run", "--rm", "--network", "shop", "busybox", "ping", "-c", "1", "first"))
					.contains("1 packets received");
			}
			docker("node3", "run", "-d", "--name", "second", "-e", "constraint:node==node3", "busybox", "sleep",
					"3600");
			assertThat(lab.docker("node1", "network", "connect", "shop", "second").output())
				.contains("second is on node3", "shop are on node2");
			assertThat(lab.engine("node3").get("/networks/shop").status()).isEqualTo(404);
			docker("node1", "create", "--name", "job", "-e", "affinity:container==first", "busybox", "ping", "-c", "1",
					"first");
			docker("node1", "network", "connect", "shop", "job");
			assertThat(docker("node1", "start", "-a", "job")).contains("1 packets received");
			docker("node1", "rm", "-f", "first", "job");
			await(30).until(() -> node1.send("GET", "/cluster/containers").json().path("total").asInt() == 1);
			docker("node1", "network", "connect", ofDaemon, "second");
			assertThat(lab.docker("node2", "network", "rm", "shop").output()).contains("has active endpoints");
			assertThat(lab.engine("node2").get("/networks/shop").status()).isEqualTo(200);
			docker("node2", "network", "disconnect", "shop", "second");
		}
		finally {
			removeContainers();
			lab.docker("node3", "network", "rm", "shop");
		}
		awaitNetwork("shop", 404);
	}

	@Test
	void runWhenVolumeHasNoNameUsesItsNode() {
		String volume = docker("node2", "volume", "create").strip();
		try {
			docker("node1", "run", "--rm", "-v", volume + ":/data", "busybox", "touch", "/data/file");
			assertThat(docker("node3", "run", "--rm", "-v", volume + ":/data", "busybox", "ls", "/data"))
				.contains("file");
			assertThat(lab.engine("node1").get("/volumes/" + volume).status()).isEqualTo(404);
			assertThat(lab.engine("node3").get("/volumes/" + volume).status()).isEqualTo(404);
		}
		finally {
			docker("node1", "volume", "rm", volume);
		}
	}

	@Test
	void runWhenVolumeExistsUsesItsNode() {
		docker("node2", "volume", "create", "data");
		try {
			assertThat(lab.engine("node2").get("/volumes/data").status()).isEqualTo(200);
			for (String node : Lab.NODES) {
				docker(node, "volume", "inspect", "data");
				docker(node, "run", "--rm", "-v", "data:/d", "busybox", "sh", "-c", "echo " + node + " >> /d/log");
			}
			assertThat(docker("node1", "run", "--rm", "-v", "data:/d", "busybox", "cat", "/d/log").lines())
				.containsExactlyElementsOf(Lab.NODES);
		}
		finally {
			assertThat(docker("node3", "volume", "rm", "data")).contains("data");
		}
	}

	@Test
	void runWhenContainerSharesWithAnotherUsesItsNode() {
		String other = lab.engine("node3").create("other");
		lab.engine("node3").start(other);
		for (String node : Lab.NODES) {
			docker(node, "run", "--rm", "--network", "container:other", "busybox", "true");
			docker(node, "run", "--rm", "--volumes-from", "other", "busybox", "true");
		}
		assertThat(lab.docker("node1", "run", "--network", "container:nothing", "busybox").exit()).isNotZero();
	}

	/** The slowest daemon may create or remove it a moment after the answer. */
	private static void awaitNetwork(String name, int status) {
		for (LabDaemon engine : lab.engines()) {
			await(30).until(() -> engine.get("/networks/" + name).status() == status);
		}
	}

	private static List<String> holders(String image) {
		List<String> holders = new ArrayList<>();
		for (LabDaemon engine : lab.engines()) {
			if (engine.get("/images/" + image + "/json").status() == 200) {
				holders.add(engine.name());
			}
		}
		return holders;
	}

	private static String docker(String node, String... words) {
		Docker docker = lab.docker(node, words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
