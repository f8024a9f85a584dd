package com.deblox.dockermod.cluster.hazelcast;

import java.util.List;
import java.util.Set;
import java.util.UUID;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import org.jspecify.annotations.Nullable;

/**
 * Tells where this node's member stands, and moves it into another part of a split
 * cluster. Only the move takes a lock of Hazelcast.
 */
public final class LocalMember implements AutoCloseable {

	private final Node node;

	private final ClusterServiceImpl cluster;

	private Set<?> suspected = Set.of();

	public LocalMember(HazelcastInstance hazelcast) {
		this.node = nodeOf(hazelcast);
		this.cluster = this.node.getClusterService();
		Object manager = this.cluster.getMembershipManager();
		PrivateMembers.tryTo(
				() -> this.suspected = (Set<?>) PrivateMembers.field(manager, "suspectedMembers").get(manager),
				"returns later to its cluster");
	}

	static Node nodeOf(HazelcastInstance hazelcast) {
		return ((HazelcastInstanceProxy) hazelcast).getOriginal().node;
	}

	/** Returns the address of the oldest member, or {@code null} during a join. */
	public @Nullable Address master() {
		return this.cluster.isJoined() ? this.cluster.getMasterAddress() : null;
	}

	/** Returns the members that this one does not suspect to be dead, itself included. */
	public List<Member> trusted() {
		return this.cluster.getMembers().stream().filter((member) -> !this.suspected.contains(member)).toList();
	}

	/** Returns the settings in which members must agree to form a cluster. */
	public String compatibility() {
		return this.node.getConfig().getClusterName() + "/" + this.node.getVersion().asVersion() + "/"
				+ this.node.getPartitionService().getPartitionCount();
	}

	/**
	 * Discards this member's data, and joins another part. Hazelcast's own merge would
	 * first repair that data and freeze this part. Blocks until the join has ended.
	 * @param id the id that this member had at the decision. With another one, it has
	 * merged meanwhile, and stays
	 */
	public void moveTo(Address master, UUID id) {
		this.node.hazelcastInstance.getLifecycleService().runUnderLifecycleLock(() -> {
			// the oldest member of a frozen part is about to merge, and would do it twice
			boolean isMerging = this.cluster.isMaster() && this.cluster.getClusterState() == ClusterState.FROZEN;
			if (this.node.isRunning() && id.equals(this.node.getThisUuid()) && !isMerging) {
				// a merge does not release it
				((InternalPartitionServiceImpl) this.node.getPartitionService()).getMigrationManager()
					.releasePromotionPermit();
				this.cluster.merge(master);
			}
		});
	}

	/** Ends a join, for which Hazelcast's shutdown would wait up to five minutes. */
	@Override
	public void close() {
		if (this.node.isRunning() && !this.cluster.isJoined()) {
			this.node.shutdown(true);
		}
	}

}
