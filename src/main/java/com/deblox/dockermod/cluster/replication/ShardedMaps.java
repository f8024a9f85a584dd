package com.deblox.dockermod.cluster.replication;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.hazelcast.core.HazelcastInstance;

/**
 * Opens the sharded maps of this node.
 */
public final class ShardedMaps implements AutoCloseable {

	private final HazelcastInstance hazelcast;

	private final TaskHandlers handlers;

	private final Nodes nodes;

	private final HostNotices notices;

	private final List<Replication<?>> opened = new CopyOnWriteArrayList<>();

	ShardedMaps(HazelcastInstance hazelcast, TaskHandlers handlers, Nodes nodes, HostNotices notices) {
		this.hazelcast = hazelcast;
		this.handlers = handlers;
		this.nodes = nodes;
		this.notices = notices;
	}

	/**
	 * Opens a map, and reads it. Blocks.
	 * @param <V> the type of the values. Their format between nodes must have a field
	 * {@code node}
	 * @param node returns the node that a value belongs to
	 */
	public <V> ShardedMap<V> open(String name, Function<V, NodeName> node) {
		return open(name, node, (now, key, before) -> now);
	}

	/** Opens a large map, whose values save memory by {@code sharing} equal objects. */
	public <V> ShardedMap<V> open(String name, Function<V, NodeName> node, ShardedMap.Sharing<V> sharing) {
		Replication<V> replication = new Replication<>(
				new ShardChannel(this.hazelcast, this.handlers, name, this.notices::members),
				new Shards<>(this.nodes.self(), node, sharing), this.nodes::isForgotten);
		this.opened.add(replication);
		this.nodes.addListener(replication::nodesChanged);
		try {
			return replication.start();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("This node was stopped while it read the map " + name, ex);
		}
	}

	@Override
	public void close() {
		this.opened.forEach(Replication::close);
	}

}
