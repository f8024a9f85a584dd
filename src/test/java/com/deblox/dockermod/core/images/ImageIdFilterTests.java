package com.deblox.dockermod.core.images;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The ids of images if the daemons have different image stores.
 */
class ImageIdFilterTests {

	private static final String CONTENT = "content";

	private static final String FIRST = "sha256:" + "1".repeat(64);

	private static final String SECOND = "sha256:" + "2".repeat(64);

	private static final String OWN = "sha256:" + "3".repeat(64);

	private static final String MANIFEST = "sha256:" + "5".repeat(64);

	private static TestNode node;

	private final FakeEngine daemon = new FakeEngine("node1");

	private ShardedMap<ImageTag> map;

	private boolean isMixed = true;

	private ImageIdFilter ids;

	@BeforeAll
	static void startMember() {
		node = TestNode.start("node1", null, ImageFixtures.onTheWire());
	}

	@AfterAll
	static void stopMember() {
		node.close();
	}

	@BeforeEach
	void create() {
		this.map = ShardFixtures.alone("node1", ImageTag::node);
		this.ids = new ImageIdFilter(this.map, () -> this.isMixed);
		this.daemon.answers(200, "{\"Id\":\"" + OWN + "\"}");
	}

	@Test
	void idIsThatOfTheFirstDaemon() {
		onAnotherNode("live:1", FIRST);
		own("live:1");
		assertThat(inspect(OWN)).contains(FIRST);
		assertThat(inspect("live:1")).contains(FIRST).doesNotContain(OWN);
		assertThat(asked("DELETE", "/images/" + "1".repeat(12))).isEqualTo("/images/sha256%3A" + "3".repeat(64));
	}

	/** Otherwise, compose would recreate a project that it has started at the daemon. */
	@Test
	void labelOfComposeHasTheSameIdAsTheImage() {
		onAnotherNode("live:1", FIRST);
		own("live:1");
		String container = "[{\"ImageID\":\"%1$s\",\"Labels\":{\"com.docker.compose.image\":\"%1$s\"}}]";
		this.daemon.answers(200, container.formatted(OWN));
		assertThat(Requests.text(this.ids.before(this.daemon).execute(Requests.get("containers", "json"))))
			.isEqualTo(container.formatted(FIRST));
	}

	@Test
	void labelOfComposeWithTheDigestOfAManifestHasTheIdWhereManifestsAreHidden() {
		own("live:1");
		String listed = "[" + row(OWN, MANIFEST, MANIFEST) + "," + row(SECOND, FIRST, MANIFEST) + "]";
		this.daemon.answers(200, listed);
		assertThat(list()).as("also after a move, which leaves the label of another manifest")
			.isEqualTo("[" + row(OWN, MANIFEST, OWN) + "," + row(SECOND, FIRST, SECOND) + "]");
		this.isMixed = false;
		assertThat(list()).isEqualTo(listed);
		this.isMixed = true;
		onAnotherNode("live:1", FIRST);
		assertThat(list()).startsWith("[" + row(FIRST, MANIFEST, FIRST));
	}

	@Test
	void labelOfComposeWhenItsRowIsCutIntoPiecesHasTheIdOfItsTag() {
		onAnotherNode("x:1", FIRST);
		onAnotherNode("x:latest", SECOND);
		own("x:1", "x:latest");
		String row = "{\"Image\":\"%s\",\"ImageID\":\"%2$s\",\"Labels\":{\"com.docker.compose.image\":\"%2$s\"}},";
		List<byte[]> pieces = Stream.of((row.formatted("x", OWN) + row.formatted("x:1", OWN)).split("(?<=,)", -1))
			.map(Requests::bytes)
			.toList();
		pieces.forEach(new ComposeImage(this.ids.inCluster(), true)::inList);
		assertThat(
				pieces.stream().map((piece) -> new String(piece, StandardCharsets.UTF_8)).collect(Collectors.joining()))
			.isEqualTo(row.formatted("x", SECOND) + row.formatted("x:1", FIRST));
	}

	@Test
	void idWhenTheDaemonHasOneImageForTwoBuildsIsThatOfTheTag() {
		onAnotherNode("x:1", FIRST);
		onAnotherNode("x:2", SECOND);
		own("x:1", "x:2");
		assertThat(inspect("x:1")).contains(FIRST);
		assertThat(inspect("x:2")).contains(SECOND);
		assertThat(inspect(SECOND)).contains(SECOND);
		assertThat(asked("GET", "/images/" + SECOND + "/get")).contains("3".repeat(64));
		assertThat(asked("DELETE", "/images/" + SECOND)).as("the other tag stays").isEqualTo("/images/x%3A2");
	}

	@Test
	void idUnderADigestIsThatOfTheFirstDaemon() {
		String digest = "@sha256:" + "4".repeat(64);
		onAnotherNode("busybox:latest", FIRST);
		onAnotherNode("pin" + digest, SECOND);
		own("busybox:latest", "pin" + digest);
		assertThat(inspect("busybox")).contains(FIRST);
		assertThat(inspect("docker.io/library/pin:1" + digest)).contains(SECOND);
	}

	@Test
	void inspectShowsManifestsOnlyIfAllDaemonsHaveThem() {
		assertThat(asked("GET", "/images/live:1/json?manifests=1")).isEqualTo("/images/live%3A1/json");
		this.isMixed = false;
		assertThat(asked("GET", "/images/live:1/json?manifests=1")).isEqualTo("/images/live%3A1/json?manifests=1");
	}

	private void onAnotherNode(String name, String id) {
		ImageTag entry = new ImageTag(name, new NodeName("node2"), CONTENT, id, true, 1, false);
		this.map.put(entry.key(), entry);
		await().until(() -> this.ids.idOf(List.of(entry.image()), "").equals(id));
	}

	private void own(String... names) {
		this.ids.set(
				Map.of(OWN, Set.copyOf(List.of(names).stream().map((name) -> ImageTag.image(name, CONTENT)).toList())));
	}

	private static String row(String image, String manifest, String label) {
		return """
				{"ImageID":"%s","ImageManifestDescriptor":{"digest":"%s"},"Labels":{"com.docker.compose.image":"%s"}}"""
			.formatted(image, manifest, label);
	}

	private String list() {
		return Requests.text(this.ids.before(this.daemon).execute(Requests.get("containers", "json")));
	}

	private String inspect(String reference) {
		return Requests.text(this.ids.before(this.daemon).execute(Requests.get("images", reference, "json")));
	}

	private String asked(String method, String path) {
		this.ids.before(this.daemon).execute(Requests.request(method, DockerPath.parse(path))).close();
		return this.daemon.asked.getLast().path().toString();
	}

}
