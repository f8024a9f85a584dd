package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.cluster.replication.ShardedMaps;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that each node's index is right soon after many containers were created through
 * several nodes at the same time. Trackers reconcile only after events here.
 */
@Slow
class IndexBurstTests {

	private static final int CONTAINERS = 6_000;

	/** The node that received a create gets its response this many creates later. */
	private static final int LATE = 600;

	private static List<Host> hosts;

	@BeforeAll
	static void start() {
		TestNode first = TestNode.start("node0", null, IndexFixtures.onTheWire(), ShardFixtures.onTheWire());
		hosts = List.of(new Host(first),
				new Host(TestNode.start("node1", first, IndexFixtures.onTheWire(), ShardFixtures.onTheWire())),
				new Host(TestNode.start("node2", first, IndexFixtures.onTheWire(), ShardFixtures.onTheWire())));
	}

	@AfterAll
	static void stop() {
		hosts.forEach(Host::close);
	}

	@Test
	void createsThroughSeveralNodesAreInTheIndexOfEachNode() {
		try (ExecutorService callers = Executors.newFixedThreadPool(32)) {
			for (int i = 0; i < CONTAINERS + LATE; i++) {
				if (i < CONTAINERS) {
					String id = Integer.toString(i);
					Host owner = ownerOf(i);
					callers.execute(() -> owner.create(id));
				}
				if (i >= LATE) {
					ContainerEntry answered = IndexFixtures.entry(Integer.toString(i - LATE), ownerOf(i - LATE).name());
					Host asked = hosts.get(i / 3 % 3);
					callers.execute(() -> asked.index.add(answered));
				}
			}
		}
		Map<String, String> truth = hosts.stream()
			.flatMap((host) -> host.daemon.keySet().stream().map((id) -> Map.entry(id, host.name() + "/name-" + id)))
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		assertThat(truth).hasSize(CONTAINERS);
		for (Host host : hosts) {
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(host.listed()).as("the index of " + host.name()).isEqualTo(truth));
		}
	}

	private static Host ownerOf(int container) {
		return hosts.get(container % 3);
	}

	private static final class Host {

		private final TestNode node;

		private final ShardedMaps maps;

		private final Map<String, Map<String, Object>> daemon = new ConcurrentHashMap<>();

		private final ShardedMap<ContainerEntry> containers;

		private final ContainerIndex index;

		private final TrackerTrigger trigger;

		Host(TestNode node) {
			this.node = node;
			this.maps = ShardFixtures.maps(node);
			this.containers = this.maps.open("containers", ContainerEntry::node, ContainerEntry::sharing);
			this.index = IndexFixtures.index(this.containers);
			ShardedMap<ResourceEntry> resources = this.maps.open("resources", ResourceEntry::node);
			ResourceTracker resourceTracker = new ResourceTracker(node.nodes.self(), node.engine, node.identity,
					resources, JsonMapper.shared(), (path) -> false, (volume) -> volume);
			this.trigger = new TrackerTrigger(
					new ContainerTracker(node.nodes.self(), node.engine, node.identity, this.containers,
							JsonMapper.shared(), (id) -> null, (id) -> null, IndexFixtures.host(node, this.containers),
							Clock.systemUTC(), new ChosenAddresses(node.engine)),
					resourceTracker, new IndexProperties(Duration.ofHours(1)), Clock.systemUTC(), TaskClock::new);
			node.engine.answers(this::list);
			this.trigger.start();
		}

		String name() {
			return this.node.nodes.self().value();
		}

		void create(String id) {
			this.daemon.put(id, Map.of("Id", id, "Names", List.of("/name-" + id), "State", "created", "Created", 1));
			this.trigger.event(new DaemonEvent("container", "create", id, Map.of(), Instant.now()));
		}

		private EngineResponse list(EngineRequest request) {
			String filters = request.path().parameter("filters");
			JsonNode ids = JsonMapper.shared().readTree((filters != null) ? filters : "{}").path("id");
			return this.node.engine.answer(200,
					JsonMapper.shared()
						.writeValueAsString((filters != null)
								? ids.valueStream().map((id) -> this.daemon.get(id.asString())).toList()
								: this.daemon.values()));
		}

		Map<String, String> listed() {
			return this.index.all()
				.stream()
				.collect(Collectors.toMap(ContainerEntry::id,
						(entry) -> entry.node() + "/" + String.join(",", entry.names())));
		}

		void close() {
			this.trigger.close();
			this.maps.close();
			this.node.close();
		}

	}

}
