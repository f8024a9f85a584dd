package com.deblox.dockermod.features.recovery;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.failover.HostProbes;
import org.jspecify.annotations.Nullable;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * The hosts a, b and c. The project shop has its database and one of two web servers on
 * its home c.
 */
final class LossScene {

	static final ProjectName SHOP = ProjectName.of(null, "shop");

	static final NodeName A = new NodeName("a");

	static final NodeName C = new NodeName("c");

	final Nodes nodes = mock();

	final Holds holds = mock();

	final LastBackups backups = mock();

	final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("a");

	final ShardedMap<ResourceEntry> volumes = IndexFixtures.resources("a");

	final ContainerIndex index = IndexFixtures.index(this.containers);

	final ResourceIndex resources = IndexFixtures.resourceIndex(this.volumes);

	final StoredProjects stored = mock();

	final ProjectDirectory directory = new ProjectDirectory(new ProjectHomes(this.nodes, this.index, this.resources),
			this.stored);

	final ProjectCatalog catalog = mock();

	final LostParts parts;

	final LossWatch watch;

	final LossProblems problems;

	final LossReport report;

	private final Map<NodeName, Node> known = new TreeMap<>();

	LossScene() {
		Clock clock = Clock.fixed(Instant.parse("2026-01-01T12:00:00Z"), ZoneOffset.UTC);
		given(this.nodes.allKnown()).will((call) -> List.copyOf(this.known.values()));
		given(this.nodes.up())
			.will((call) -> this.known.values().stream().filter((one) -> !one.isLost()).map(Node::name).toList());
		given(this.nodes.find(any())).will((call) -> this.known.get(call.<NodeName>getArgument(0)));
		given(this.nodes.get(anyString())).will((call) -> this.known.get(new NodeName(call.getArgument(0))));
		given(this.nodes.isLost(C)).will((call) -> Stream.ofNullable(this.known.get(C)).anyMatch(Node::isLost));
		given(this.nodes.isForgotten(C)).will((call) -> !this.known.containsKey(C));
		given(this.nodes.presentName(any(), anyLong())).will((call) -> call.getArgument(0));
		MemoryMap<LostPart> lost = new MemoryMap<>();
		lost.clock = clock;
		this.parts = new LostParts(lost.map, this.nodes, this.index, this.resources, clock);
		PlacementProperties placement = mock();
		given(placement.isShared("/mnt/nfs")).willReturn(true);
		HostInventory inventory = new HostInventory(this.directory, this.index, this.resources, this.catalog,
				placement);
		this.watch = new LossWatch(this.nodes, inventory, this.parts, this.holds, mock());
		this.problems = new LossProblems(this.nodes, this.parts, this.watch, this.resources, this.index, this.directory,
				this.backups, clock);
		HostProbes probes = mock();
		given(probes.nodes()).willReturn(this.nodes);
		this.report = new LossReport(inventory, this.parts, this.problems, probes);
		List.of("a", "b").forEach((name) -> see(name, NodeState.UP));
		replica("web-1", "a", "c");
		bringBack();
	}

	void see(String node, NodeState state) {
		see(FakeCluster.node(node, state));
	}

	void see(Node node) {
		this.known.put(node.name(), node);
	}

	void bringBack() {
		see("c", NodeState.UP);
		replica("web-2", "c", "c", "/etc/localtime", "/mnt/nfs", "/var/run/docker.sock");
		replica("db-1", "c", "c", "shop_data");
		volume("c");
	}

	void unregister() {
		unregister("c");
	}

	void unregister(String host) {
		see(host, NodeState.LOST);
		this.watch.recordIfLost(host);
		forget(host);
	}

	/** Forgets the host without a record of its loss. */
	void forget(String host) {
		this.known.remove(new NodeName(host));
		List.of("web-2", "db-1").forEach((name) -> this.containers.remove(id(name, host)));
		this.resources.removeVolume("shop_data", new NodeName(host));
	}

	void volume(String host) {
		IndexFixtures.put(this.volumes, IndexFixtures.volume("shop_data", host, "shop"));
	}

	void replica(String name, String host, String home, String... files) {
		replica(name, host, home, "running", null, List.of(files));
	}

	void replica(String name, String host, String home, String state, @Nullable String health, List<String> files) {
		this.containers.put(id(name, host),
				new ContainerEntry(id(name, host), new NodeName(host), List.of("shop-" + name), "alpine", state, health,
						null, 0,
						Map.of(Labels.PROJECT, "shop", Labels.SERVICE, name.split("-", 2)[0], Labels.HOME, home), 1,
						List.of(), files));
	}

	static String id(String name, String host) {
		return Sha256.hex(name + host);
	}

	/** Returns the replicas of c that get no requests by name. */
	List<String> superseded() {
		return Stream.of("db-1", "web-2")
			.filter((name) -> this.index.isSuperseded(null, id(name, "c").substring(0, 12)))
			.toList();
	}

	LostPart part() {
		return this.parts.all().findFirst().orElseThrow();
	}

}
