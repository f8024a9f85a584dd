package com.deblox.dockermod.cluster.hazelcast;

import java.util.List;
import java.util.concurrent.TimeUnit;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationManager;
import com.hazelcast.internal.partition.impl.PartitionStateManager;
import com.hazelcast.transaction.TransactionOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the states in which Hazelcast stays for ever if a pause interrupts it. This class
 * counts its checks and not the time, so that a pause of this member makes nothing look
 * stuck. One thread calls it each second.
 */
public final class StuckStates {

	/** These states normally last less than a second. */
	static final int CHECKS = 10;

	private static final Logger logger = LoggerFactory.getLogger(StuckStates.class);

	private final Cluster cluster;

	private final InternalPartitionServiceImpl partitions;

	/** The number of checks in a row at which each partition was locked. */
	private final int[] locked;

	private long stamp;

	private int taken;

	private int frozen;

	public StuckStates(HazelcastInstance hazelcast) {
		this.cluster = hazelcast.getCluster();
		this.partitions = (InternalPartitionServiceImpl) LocalMember.nodeOf(hazelcast).getPartitionService();
		this.locked = new int[this.partitions.getPartitionCount()];
	}

	/** Can block for some seconds. */
	public void check() {
		unlockPartitions();
		freePermit();
		thaw();
	}

	/**
	 * A promotion of backups locks its partitions, and unlocks them only if all its steps
	 * run. A repeated promotion would fail on such a lock, so the locks go before the
	 * permit.
	 */
	private void unlockPartitions() {
		PartitionStateManager states = this.partitions.getPartitionStateManager();
		for (int id = 0; id < this.locked.length; id++) {
			boolean isLocked = states.isMigrating(id)
					&& this.partitions.getMigrationManager().getActiveMigration(id) == null;
			this.locked[id] = isLocked ? this.locked[id] + 1 : 0;
			if (this.locked[id] == CHECKS - 1) {
				states.clearMigratingFlag(id);
				this.locked[id] = 0;
			}
		}
	}

	/**
	 * Without the permit, no promotion runs, so writes hang and the member cannot merge.
	 * A change of the partitions shows that promotions still proceed.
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
		this.taken = (stamp == this.stamp) ? this.taken + 1 : 1;
		this.stamp = stamp;
		if (this.taken == CHECKS) {
			logger.warn("Hazelcast has not finished a promotion of backups, so this node lets it start again");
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
