package com.deblox.dockermod.features.updates;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.features.problems.Problem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FailedUpdates}. Two hosts have a container {@code agent}, and its
 * update has failed on the host a.
 */
class FailedUpdatesTests {

	private static final long FAILURE = 1000;

	private static final TestNode NODE = TestNode.start("a", null);

	private final ContainerIndex index = IndexFixtures.index(IndexFixtures.containers("a"));

	private final DurableMap<FailedUpdate> map = new DurableMap<>(NODE.hazelcast, NODE.handlers,
			UUID.randomUUID().toString(), new SealedFile(new DurableFile(null), TestMembers.SECRET), FailedUpdate.class,
			new NodeName("a"), () -> Instant.ofEpochSecond(FAILURE));

	@BeforeEach
	void fail() {
		add("first", "a", FAILURE - 10);
		add("twin", "b", FAILURE - 10);
		on("a").failed(inspected("first"), "sha256:bad", "it ended");
	}

	@AfterAll
	static void stop() {
		NODE.close();
	}

	@Test
	void successOfTheSameNameOnAnotherHostEndsNothing() {
		on("b").succeeded(inspected("twin"), false);
		assertThat(open()).containsExactly("first");
	}

	@Test
	void keptImageEndsTheProblemAndTheNewerOneStaysBad() {
		on("a").succeeded(inspected("first"), true);
		assertThat(open()).isEmpty();
		assertThat(on("a").bad()).extracting(FailedUpdate::imageId).containsExactly("sha256:bad");
	}

	@Test
	void problemFollowsItsContainerToAnotherHost() {
		this.index.remove(this.index.byId("first").getFirst().node(), "first");
		assertThat(open()).isEmpty();
		add("moved", "c", FAILURE + 10);
		assertThat(open()).containsExactly("moved");
		on("c").succeeded(inspected("moved"), false);
		assertThat(open()).isEmpty();
		assertThat(on("a").bad()).isEmpty();
	}

	@Test
	void containerThatSomebodyCreatesAgainHasNoProblem() {
		this.index.remove(this.index.byId("first").getFirst().node(), "first");
		add("second", "a", FAILURE + 10);
		assertThat(open()).isEmpty();
	}

	@Test
	void entryKeepsItsFormat() {
		String json = """
				{"node":"a","name":"agent","owner":"ada","service":"1f","image":"agent:1","imageId":"sha256:bad","reason":"it ended","open":true,"changed":7}""";
		assertThat(JsonMapper.shared().readValue(json, FailedUpdate.class))
			.isEqualTo(new FailedUpdate("a", "agent", "ada", "1f", "agent:1", "sha256:bad", "it ended", true, 7));
	}

	private FailedUpdates on(String node) {
		return new FailedUpdates(this.map, this.index, new NodeName(node),
				Clock.fixed(Instant.ofEpochSecond(FAILURE), ZoneOffset.UTC));
	}

	private void add(String id, String node, long created) {
		this.index.add(new ContainerEntry(id, new NodeName(node), List.of("agent"), "agent:1", "running", Map.of(),
				created, List.of()));
	}

	private static ContainerDetails inspected(String id) {
		return new ContainerDetails(JsonMapper.shared()
			.readTree("{\"Id\": \"" + id + "\", \"Name\": \"/agent\", \"Config\": {\"Image\": \"agent:1\"}}"));
	}

	private List<String> open() {
		return on("a").problems().stream().map(Problem::containerId).toList();
	}

}
