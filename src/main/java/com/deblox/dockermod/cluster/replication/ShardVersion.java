package com.deblox.dockermod.cluster.replication;

import java.util.Comparator;

/**
 * Identifies one state of a shard. Two copies with the same version have the same
 * entries.
 *
 * @param number grows with each change, also from one process of a node to the next
 * @param series tells apart the writers that have used the same numbers
 */
record ShardVersion(long number, long series) implements Comparable<ShardVersion> {

	/** The version of a shard that is empty, or that was read from Hazelcast's map. */
	static final ShardVersion NONE = new ShardVersion(0, 0);

	private static final Comparator<ShardVersion> ORDER = Comparator.comparingLong(ShardVersion::number)
		.thenComparingLong(ShardVersion::series);

	ShardVersion next() {
		return new ShardVersion(this.number + 1, this.series);
	}

	boolean isAfter(ShardVersion other) {
		return compareTo(other) > 0;
	}

	@Override
	public int compareTo(ShardVersion other) {
		return ORDER.compare(this, other);
	}

}
