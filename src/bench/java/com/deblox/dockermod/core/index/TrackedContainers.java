package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.LoopbackMember;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import com.hazelcast.map.IMap;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tracks the containers of a node as in production, with any engine, for measurements.
 */
public final class TrackedContainers {

	private final ShardedMap<ContainerEntry> map;

	private final IMap<String, ContainerEntry> shared;

	private final ContainerIndex index;

	private final ContainerTracker tracker;

	/**
	 * Creates the map, the index and the tracker of a node.
	 * @param member the member of the node
	 * @param engine the engine of the node
	 */
	public TrackedContainers(NodeName self, LoopbackMember member, Engine engine) {
		this.map = ShardFixtures.connected(member.hazelcast(), self, "containers", ContainerEntry::node,
				ContainerEntry::sharing);
		this.shared = member.hazelcast().getMap("containers");
		this.index = new ContainerIndex(this.map, Clock.systemUTC());
		Nodes nodes = member.nodes();
		IdentityGuard identity = member.identity(nodes);
		this.tracker = new ContainerTracker(self, engine, identity, this.map, JsonMapper.shared(), (id) -> null,
				(id) -> null, IndexFixtures.host(nodes, identity, member.notices(), this.map), Clock.systemUTC(),
				new ChosenAddresses(engine));
	}

	public static CompactSerializer<?> serializer() {
		return new ContainerEntrySerializer();
	}

	public void reconcile() {
		this.tracker.reconcile(Map.of());
	}

	public ContainerIndex index() {
		return this.index;
	}

	public int size() {
		return Math.min(this.map.all().size(), this.shared.size());
	}

	/**
	 * Counts the operations on the shared map by this member, and its events.
	 * @return the number since the start
	 */
	public long operations() {
		LocalMapStats stats = this.shared.getLocalMapStats();
		return stats.total() + stats.getEventOperationCount();
	}

}
