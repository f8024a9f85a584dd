package com.deblox.dockermod.cluster.hazelcast;

import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationManager;
import com.hazelcast.transaction.TransactionOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends two states in which Hazelcast stays for ever if a pause interrupts it. This class
 * counts its checks and not the time, so that a pause of this member makes nothing look
 * stuck. One thread calls it each second.
 */
public final class StuckStates {

	/** Both states normally last less than a second. */
	static final int CHECKS = 10;

	private static final Logger logger = LoggerFactory.getLogger(StuckStates.class);

	private final Cluster cluster;

	private final InternalPartitionServiceImpl partitions;

	/** The partitions that were locked at each check since the permit was taken. */
	private final BitSet locked = new BitSet();

	private long stamp;

	private int taken;

	private int frozen;

	public StuckStates(HazelcastInstance hazelcast) {
		this.cluster = hazelcast.getCluster();
		this.partitions = (InternalPartitionServiceImpl) LocalMember.nodeOf(hazelcast).getPartitionService();
	}

	/** Can block for some seconds. */
	public void check() {
		freePermit();
		thaw();
	}

	/**
	 * A promotion of backups takes a permit and locks its partitions, and releases them
	 * only if all its steps run. Until then, writes hang and the member cannot merge. The
	 * oldest member repeats the promotion, which would fail on a lock that is left.
	 */
	private void freePermit() {
		MigrationManager migrations = this.partitions.getMigrationManager();
		if (migrations.acquirePromotionPermit()) {
			// Hazelcast repeats a promotion that comes in this moment
			migrations.releasePromotionPermit();
			this.taken = 0;
			return;
		}
		long stamp = this.partitions.getPartitionStateStamp();
		if (this.taken == 0 || stamp != this.stamp) {
			this.taken = 0;
			this.stamp = stamp;
			this.locked.set(0, this.partitions.getPartitionCount());
		}
		for (int id = 0; id < this.partitions.getPartitionCount(); id++) {
			if (!this.partitions.getPartitionStateManager().isMigrating(id)
					|| migrations.getActiveMigration(id) != null) {
				this.locked.clear(id);
			}
		}
		if (++this.taken == CHECKS) {
			logger.warn("Hazelcast has not finished a promotion of backups, so this node lets it start again");
			this.locked.stream().forEach(this.partitions.getPartitionStateManager()::clearMigratingFlag);
			migrations.releasePromotionPermit();
			this.taken = 0;
		}
	}

	/**
	 * Hazelcast freezes a part of a split cluster before it tells the members to merge.
	 * Those that miss the order neither search for others nor answer them. The members
	 * try in the order of their age, because two attempts would block each other.
	 */
	private void thaw() {
		this.frozen = (this.cluster.getClusterState() == ClusterState.FROZEN) ? this.frozen + 1 : 0;
		if (this.frozen >= CHECKS && this.frozen >= CHECKS
				+ 2 * List.copyOf(this.cluster.getMembers()).indexOf(this.cluster.getLocalMember())) {
			logger.warn("Hazelcast has frozen this part of the cluster and has not merged it, so this node thaws it");
			this.frozen = 0;
			this.cluster.changeClusterState(ClusterState.ACTIVE,
					new TransactionOptions().setTimeout(CHECKS, TimeUnit.SECONDS));
		}
	}

}
