package com.deblox.dockermod.replication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * What this node offers to its peers: its own shard, the shards of lost nodes, and its
 * edits of their shards. Thread-safe.
 *
 * @param <V> the type of the values
 */
final class Offers<V> {

	private final Shards<V> shards;

	private final Writes<V> writes;

	private final Codec<V> codec;

	private volatile Map<NodeName, Version> lost = Map.of();

	private volatile boolean isOwner;

	/** Most peers need the same delta. */
	private @Nullable WireDelta last;

	private Version lastAsked = Version.NONE;

	Offers(Shards<V> shards, Writes<V> writes, Codec<V> codec) {
		this.shards = shards;
		this.writes = writes;
		this.codec = codec;
	}

	NodeName self() {
		return this.shards.self;
	}

	/**
	 * Chooses the shards to offer.
	 * @param isOwner whether this is the oldest member with its name
	 * @param lost the versions of the shards of lost nodes
	 * @return whether this is a change
	 */
	boolean update(boolean isOwner, Map<NodeName, Version> lost) {
		boolean isChange = isOwner != this.isOwner || !lost.equals(this.lost);
		this.isOwner = isOwner;
		this.lost = lost;
		return isChange;
	}

	Map<NodeName, Version> versions() {
		Map<NodeName, Version> versions = new HashMap<>(this.lost);
		if (this.isOwner && this.writes.isClaimed()) {
			versions.put(self(), this.shards.version(self()));
		}
		return versions;
	}

	synchronized WireDelta since(NodeName node, Version past) {
		WireDelta delta = this.last;
		if (delta == null || !delta.node().equals(node) || !past.equals(this.lastAsked)
				|| !delta.to().equals(this.shards.version(node))) {
			delta = this.codec.encode(this.shards.since(node, past));
			this.last = delta;
			this.lastAsked = past;
		}
		return delta;
	}

	List<Change<V>> edits(NodeName node) {
		return node.equals(self()) ? List.of() : this.writes.edits(node);
	}

	byte[] encode(List<Change<V>> edits) {
		return this.codec.encode(edits);
	}

}
