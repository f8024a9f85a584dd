package com.deblox.dockermod.cluster.replication;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Members;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Answers the messages of other nodes. It takes the shard of a member from that member
 * only, and the shard of a lost node from anybody who has a later version. It never waits
 * for the network. Thread-safe.
 */
final class ShardReceiver<V> {

	private final ShardChannel channel;

	private final Shards<V> shards;

	private final ShardWriter<V> writes;

	private final ShardCodec<V> codec;

	private final Predicate<NodeName> isForgotten;

	private final Runnable lostShardChanged;

	ShardReceiver(ShardChannel channel, Shards<V> shards, ShardWriter<V> writes, ShardCodec<V> codec,
			Predicate<NodeName> isForgotten, Runnable lostShardChanged) {
		this.channel = channel;
		this.shards = shards;
		this.writes = writes;
		this.codec = codec;
		this.isForgotten = isForgotten;
		this.lostShardChanged = lostShardChanged;
	}

	ShardMessage answer(ShardMessage message) {
		return this.channel.message(ShardMessage.Kind.REPLY, switch (message.kind) {
			case OFFER -> accept(message);
			case READ_OWN -> whole(this.writes.isClaimed() ? Set.of(this.shards.self) : Set.of());
			case READ_REST -> whole(lacking(message));
			case REPLY -> List.of();
		});
	}

	private Set<NodeName> lacking(ShardMessage message) {
		Set<NodeName> nodes = new HashSet<>(this.shards.nodes());
		message.deltas.forEach((delta) -> nodes.remove(delta.node()));
		return nodes;
	}

	private List<WireDelta> whole(Set<NodeName> nodes) {
		return nodes.stream().map((node) -> this.codec.encode(this.shards.since(node, ShardVersion.NONE))).toList();
	}

	private List<WireDelta> accept(ShardMessage offer) {
		if (offer.edits.length > 0) {
			this.writes.mergeEdits(this.codec.decode(offer.edits));
		}
		List<WireDelta> versions = new ArrayList<>();
		for (WireDelta delta : offer.deltas) {
			ShardVersion version = accept(offer, this.codec.decode(delta));
			if (version != null) {
				versions.add(WireDelta.at(delta.node(), version));
			}
		}
		return versions;
	}

	private void settle(NodeName lost) {
		if (!this.writes.settle(lost).isEmpty()) {
			this.lostShardChanged.run();
		}
	}

	/**
	 * Applies a delta if it fits.
	 * @return this node's version, or {@code null} if the sender must ask again, because
	 * the two do not see the same members yet
	 */
	private @Nullable ShardVersion accept(ShardMessage offer, Delta<V> delta) {
		NodeName node = delta.node();
		synchronized (this.shards) {
			Members members = this.channel.members();
			NodeName sender = members.nameOf(offer.sender);
			Member member = members.of(node);
			if (member == null && !this.shards.version(node).equals(ShardVersion.NONE)) {
				// the version of another node must not wipe out this one's edits
				settle(node);
			}
			ShardVersion own = this.shards.version(node);
			if (member != null && member.getUuid().equals(offer.sender)) {
				this.shards.of(node).added.clear();
				// an offer that took too long can come after the next one
				if (own.series() != delta.to().series() || delta.to().isAfter(own)) {
					this.shards.apply(delta);
				}
			}
			else if (sender == null || sender.equals(node) || (member != null && delta.to().isAfter(own))) {
				return null;
			}
			else if (member == null && this.isForgotten.test(node)) {
				return delta.to();
			}
			else if (delta.to().isAfter(own)) {
				this.shards.apply(delta);
				this.lostShardChanged.run();
			}
			return this.shards.version(node);
		}
	}

}
