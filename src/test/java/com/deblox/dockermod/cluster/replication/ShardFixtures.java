package com.deblox.dockermod.cluster.replication;

import java.util.function.Function;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Members;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

/**
 * Parts of this package for the tests of others.
 */
public final class ShardFixtures {

	private ShardFixtures() {
	}

	public static HazelcastConfigCustomizer onTheWire() {
		return new ReplicationConfiguration().shardsOnTheWire();
	}

	public static ShardedMaps maps(TestNode node) {
		return new ShardedMaps(node.hazelcast, node.handlers, node.nodes, node.notices);
	}

	/** A map on members that neither come nor go. */
	public static <V> ShardedMap<V> connected(HazelcastInstance hazelcast, NodeName self, String name,
			Function<V, NodeName> node, ShardedMap.Sharing<V> sharing) {
		try {
			return new Replication<>(
					new ShardChannel(hazelcast, TestTasks.handlers(hazelcast), name, () -> Members.of(hazelcast)),
					new Shards<>(self, node, sharing), (any) -> false)
				.start();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** A map of one node that talks to no other. */
	public static <V> ShardedMap<V> alone(String self, Function<V, NodeName> node) {
		return alone(self, node, (now, key, before) -> now);
	}

	public static <V> ShardedMap<V> alone(String self, Function<V, NodeName> node, ShardedMap.Sharing<V> sharing) {
		Shards<V> shards = new Shards<>(new NodeName(self), node, sharing);
		return new ShardedMap<>(shards, new ShardWriter<>(shards), () -> {
		});
	}

}
