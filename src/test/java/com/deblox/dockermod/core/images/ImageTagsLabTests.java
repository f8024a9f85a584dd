package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A tag means the image that got it last, whichever nodes and builders the clients use.
 */
class ImageTagsLabTests extends AbstractImageTagsLabTests {

	@Test
	void projectWhenItsImageIsBuiltAnewRunsTheNewestImage() throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), """
				services:
				  cache:
				    image: busybox
				    command: sleep 3600
				    stop_signal: SIGKILL
				  web:
				    build: .
				    image: live:1
				    command: sleep 3600
				    stop_signal: SIGKILL
				""");
		write("live", "busybox");
		for (int i = 0; i < 6; i++) {
			String node = Lab.NODES.get(i % Lab.NODES.size());
			Files.writeString(this.folder.resolve("page"), "version " + i);
			assertThat(lab.compose(node, this.folder, "-p", "live", "up", "-d", "--build"))
				.satisfies((up) -> assertThat(up.exit()).as(up.output()).isZero());
			assertThat(lab.compose(node, this.folder, "-p", "live", "exec", "-T", "web", "cat", "/page").output())
				.isEqualTo("version " + i);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0", "1" })
	@Tag("release-variants")
	void runUsesTheImageThatGotTheTagLast(String buildKit) throws IOException {
		write("live", "busybox");
		for (int i = 0; i < Lab.NODES.size(); i++) {
			Files.writeString(this.folder.resolve("page"), buildKit + i);
			build(Lab.NODES.get(i), buildKit, "live:1");
			for (String other : Lab.NODES) {
				assertThat(page(other, "live:1")).as("built on node%d, asked %s", i + 1, other).isEqualTo(buildKit + i);
			}
			docker(Lab.NODES.get(i), "tag", "live:1", "live:" + (i + 2));
		}
		docker("node3", "tag", "live:2", "live:1");
		for (String node : Lab.NODES) {
			assertThat(page(node, "live:1")).as("rolled back").isEqualTo(buildKit + "0");
		}
		docker("node2", "run", "--name", "worked", "live:1", "sh", "-c", "echo -n committed > /page");
		docker("node1", "commit", "worked", "live:1");
		assertThat(page("node3", "live:1")).isEqualTo("committed");
		await(30).untilAsserted(() -> assertThat(layers("live:1")).as("the daemons agree").hasSize(1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "0", "1" })
	@Tag("release-variants")
	void buildFindsImagesThatWereBuiltThroughOtherNodes(String buildKit) throws IOException {
		for (int i = 0; i < Lab.NODES.size(); i++) {
			write("base", "busybox");
			Files.writeString(this.folder.resolve("page"), "base " + i);
			build(Lab.NODES.get(i), buildKit, "base:1");
			write("app", "base:1");
			Files.writeString(this.folder.resolve("Dockerfile"), "FROM base:1\nRUN cat /page > /copied\n");
			String other = Lab.NODES.get((i + 1) % Lab.NODES.size());
			build(other, buildKit, "app:1");
			assertThat(docker("node1", "run", "--rm", "app:1", "cat", "/copied")).isEqualTo("base " + i);
		}
	}

	@Test
	@Tag("release-variants")
	void buildKeepsItsCacheWhateverTheTag() throws IOException {
		write("live", "busybox");
		for (String buildKit : List.of("0", "1")) {
			for (String tag : List.of("live:1", "live:2", "app:1")) {
				build("node2", buildKit, tag);
			}
			assertThat(Stream.of("live:1", "live:2", "app:1")
				.map((tag) -> docker("node2", "image", "inspect", "-f", "{{.Id}}", tag))
				.distinct()).hasSize(1);
		}
	}

	@Test
	@Tag("release-outages")
	void buildOnAHostThatWasCutOffCountsWhenTheHostIsBack() throws IOException {
		write("live", "busybox");
		Files.writeString(this.folder.resolve("page"), "old");
		build("node1", "1", "live:1");
		assertThat(page("node2", "live:1")).isEqualTo("old");
		breaks("cut", "node2");
		await(30).until(() -> node1.stateOf("node2").equals("lost"));
		Files.writeString(this.folder.resolve("page"), "new");
		build("node2", "1", "live:1");
		lab.repair();
		awaitWhole();
		await(60).untilAsserted(() -> assertThat(layers("live:1")).as("the daemons agree").hasSize(1));
		assertThat(page("node1", "live:1")).isEqualTo("new");
	}

	@Test
	@Tag("release-outages")
	void runAfterAllNodesHaveStoppedUsesTheImageThatGotTheTagLast() throws IOException {
		write("live", "busybox");
		Files.writeString(this.folder.resolve("page"), "old");
		build("node2", "0", "live:1");
		breaks("kill", "node2");
		await(30).until(() -> node1.stateOf("node2").equals("lost"));
		Files.writeString(this.folder.resolve("page"), "new");
		build("node3", "0", "live:1");
		lab.run("stop", "node1");
		lab.run("stop", "node3");
		lab.repair();
		awaitWhole();
		await(30).untilAsserted(() -> assertThat(
				docker("node1", "run", "--rm", "-e", "constraint:node==node2", "live:1", "cat", "/page"))
			.isEqualTo("new"));
	}

	private void build(String node, String buildKit, String tag) {
		Docker build = Docker.other(lab.socket(node), "env", "DOCKER_BUILDKIT=" + buildKit, "docker", "build", "-t",
				tag, this.folder.toString());
		assertThat(build.exit()).as(build.output()).isZero();
	}

	private static String page(String node, String image) {
		return docker(node, "run", "--rm", image, "cat", "/page");
	}

	/** The nodes whose daemons have an image under a tag, by its layers. */
	private static Map<String, List<String>> layers(String tag) {
		Map<String, List<String>> nodes = new HashMap<>();
		for (String node : Lab.NODES) {
			JsonNode layers = lab.engine(node).get("/images/" + tag + "/json").json().path("RootFS").path("Layers");
			if (!layers.isEmpty()) {
				nodes.computeIfAbsent(layers.toString(), (key) -> new ArrayList<>()).add(node);
			}
		}
		return nodes;
	}

}
