package com.deblox.dockermod.core.index;

import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ResourceTracker} and {@link ResourceIndex}.
 */
class ResourceTrackerTests {

	private static final NodeName SELF = new NodeName("node1");

	private static final String VOLUMES = """
			{"Volumes":[{"Name":"data","Scope":"local","Labels":{"com.docker.compose.project":"shop"}},
			{"Name":"everywhere","Scope":"global","Labels":null},
			{"Name":"0123456789012345678901234567890123456789012345678901234567890123","Scope":"local"}]}""";

	private static final String NETWORKS = """
			[{"Name":"bridge","Labels":{}},{"Name":"own","Labels":{"com.docker.compose.project":"agents"}},
			{"Name":"shop_default","Labels":{"dockermod.network":"1","dockermod.home":"node1","com.docker.compose.project":"shop"}},
			{"Name":"other_default","Labels":{"dockermod.network":"2","dockermod.home":"node2","com.docker.compose.project":"other"}}]""";

	private static TestNode node;

	private ShardedMap<ResourceEntry> map;

	private ResourceTracker tracker;

	private ResourceIndex index;

	@BeforeAll
	static void startMember() {
		node = TestNode.start("node1", null, IndexFixtures.onTheWire());
	}

	@AfterAll
	static void stopMember() {
		node.close();
	}

	@BeforeEach
	void create() {
		this.map = IndexFixtures.resources("node1");
		this.tracker = new ResourceTracker(SELF, node.engine, node.identity, this.map, JsonMapper.shared(),
				"/mnt/shared"::equals, (volume) -> volume);
		this.index = IndexFixtures.resourceIndex(this.map);
		answer(VOLUMES, NETWORKS);
	}

	@Test
	void reconcileWritesNamedVolumesAndTheNetworksOfThisHost() {
		this.tracker.reconcile();
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("volume/data/node1", "network/own/node1",
				"network/shop_default/node1", "network/other_default/node1");
		assertThat(this.index.nodes(ResourceEntry.Kind.VOLUME, "data")).containsExactly(SELF);
		assertThat(this.index.nodes(ResourceEntry.Kind.VOLUME, "dat")).isEmpty();
		assertThat(this.index.nodesOfVolumes("shop")).containsExactly(SELF);
		assertThat(this.index.nodesOfNetworks("shop")).containsExactly(SELF);
		assertThat(this.index.nodesOfNetworks("agents")).as("created past the cluster").isEmpty();
		assertThat(this.index.nodesOfNetworks("other")).as("begun elsewhere").isEmpty();
	}

	@Test
	void reconcileWritesTheDefinitionOfANetworkOfTheClusterForAllNodes() {
		this.tracker.reconcile();
		assertThat(this.index.networks("own")).singleElement().extracting(ResourceEntry::network).isNull();
		NetworkDefinition definition = this.map.values()
			.stream()
			.map((entry) -> TestMembers.copy(node.hazelcast, entry))
			.filter((entry) -> entry.name().equals("other_default"))
			.findFirst()
			.orElseThrow()
			.network();
		assertThat(definition).isNotNull().satisfies((read) -> {
			assertThat(read.id()).isEqualTo("2");
			assertThat(read.name()).isEqualTo("other_default");
			assertThat(read.json().path("Labels").path("com.docker.compose.project").asString()).isEqualTo("other");
		});
	}

	/** The data of such a volume is on each host, so the project can go anywhere. */
	@Test
	void reconcileWhenHostsShareAVolumeTiesNoProjectToThisHost() {
		answer("""
				{"Volumes":[{"Name":"media","Driver":"local","Options":{"type":"nfs","device":":/media"},
				"Labels":{"com.docker.compose.project":"shop"}},
				{"Name":"orders","Driver":"local","Options":{"type":"none","o":"bind","device":"/mnt/shared"},
				"Labels":{"com.docker.compose.project":"shop"}}]}""", "[]");
		this.tracker.reconcile();
		assertThat(this.index.nodesOfVolumes("shop")).isEmpty();
		ResourceEntry volume = TestMembers.copy(node.hazelcast,
				Objects.requireNonNull(this.map.get("volume/media/node1")));
		assertThat(volume.storage().kind()).isEqualTo(VolumeStorage.Kind.NETWORK);
		assertThat(this.index.storage("media", Set.of(SELF))).isEqualTo(volume.storage());
	}

	@Test
	void reconcileRemovesWhatIsGoneFromThisHostOnly() {
		this.map.put("volume/data/node2", IndexFixtures.volume("data", "node2", ""));
		this.tracker.reconcile();
		assertThat(this.index.nodes(ResourceEntry.Kind.VOLUME, "data")).isEqualTo(Set.of(SELF, new NodeName("node2")));
		answer("{\"Volumes\":null}", "[]");
		this.tracker.reconcile();
		assertThat(this.map.all().keySet()).containsExactly("volume/data/node2");
		// the event of the first write can arrive after the removal
		await().untilAsserted(() -> assertThat(this.index.nodesOfVolumes("shop")).isEmpty());
	}

	private static void answer(String volumes, String networks) {
		node.engine.answers((request) -> node.engine.answer(200,
				request.path().segments().getFirst().equals("volumes") ? volumes : networks));
	}

}
