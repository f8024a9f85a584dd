package com.deblox.dockermod.cluster.replication;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.BatchDelay;
import com.deblox.dockermod.cluster.membership.Members;
import com.deblox.dockermod.cluster.membership.SendThrottle;
import com.deblox.dockermod.cluster.membership.ValueBytes;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Connects one {@link ShardedMap} with the cluster. It has a {@link ShardSender} for each
 * other member, a {@link ShardReceiver} for their messages, and the {@link HazelcastMap}.
 * Without a change of an entry or of the members, none of them does anything.
 */
final class Replication<V> implements AutoCloseable {

	private final ShardChannel channel;

	private final Shards<V> shards;

	private final ShardWriter<V> writes;

	private final ShardCodec<V> codec;

	private final ShardOffers<V> offers;

	private final HazelcastMap<V> hazelcastMap;

	private final Predicate<NodeName> isForgotten;

	private final Map<UUID, ShardSender<V>> peers = new ConcurrentHashMap<>();

	private final BackgroundTask worker;

	private final BatchDelay delay = new BatchDelay(System::nanoTime);

	/** The id of this member when it created the senders. */
	private @Nullable UUID member;

	private boolean isClosed;

	Replication(ShardChannel channel, Shards<V> shards, Predicate<NodeName> isForgotten) {
		this(channel, shards, isForgotten, HazelcastMap::pause);
	}

	Replication(ShardChannel channel, Shards<V> shards, Predicate<NodeName> isForgotten,
			UnaryOperator<Duration> mapPause) {
		this.channel = channel;
		this.shards = shards;
		this.writes = new ShardWriter<>(shards);
		this.codec = new ShardCodec<>(new ValueBytes(channel.hazelcast()));
		this.offers = new ShardOffers<>(shards, this.writes, this.codec);
		this.hazelcastMap = new HazelcastMap<>(channel, shards, this.writes,
				() -> mapPause.apply(this.delay.current()));
		this.isForgotten = isForgotten;
		this.worker = channel.worker("follow the members for", this::follow);
	}

	/** Reads the shards of the other nodes, and begins to send. Blocks. */
	ShardedMap<V> start() throws InterruptedException {
		this.shards.setMembers(this.channel.members().names());
		if (!new InitialSync<>(this.channel, this.shards, this.codec).run()) {
			this.hazelcastMap.fill();
		}
		this.writes.onOwnChange((keys) -> {
			this.delay.count(keys.size());
			this.peers.values().forEach(ShardSender::wake);
		});
		this.writes.onEdit(() -> {
			this.delay.count(1);
			this.worker.wakeAfter(this.delay.current());
		});
		follow();
		this.channel.handlers()
			.register(ShardReceiver.class, this.channel.map(), new ShardReceiver<>(this.channel, this.shards,
					this.writes, this.codec, this.isForgotten, this.worker::wake));
		this.worker.start();
		this.hazelcastMap.start();
		return new ShardedMap<>(this.shards, this.writes, this::awaitPeers);
	}

	/** A node has joined, has left, or was forgotten. Does not block. */
	void nodesChanged() {
		this.worker.wake();
	}

	private synchronized void follow() {
		if (this.isClosed) {
			return;
		}
		Members members = this.channel.members();
		this.shards.setMembers(members.names());
		if (members.isSelf(this.shards.self)) {
			// a VM snapshot that includes the memory rolls the version numbers back, and
			// leads to a merge
			this.writes.claim(this.member != null && !members.self().getUuid().equals(this.member));
		}
		Set<NodeName> changed = new HashSet<>(this.shards.nodes());
		changed.removeIf((node) -> !dropIfForgotten(node));
		Map<NodeName, ShardVersion> before = this.offers.lost();
		Map<NodeName, ShardVersion> lost = settle(members);
		lost.keySet()
			.stream()
			.filter((node) -> !Objects.equals(lost.get(node), before.get(node)))
			.forEach(changed::add);
		boolean isChange = this.offers.update(members, lost);
		connect(members);
		this.peers.values()
			.stream()
			.filter((peer) -> isChange || !this.offers.edits(peer.node()).isEmpty())
			.forEach(ShardSender::wake);
		this.hazelcastMap.follow(members, lost.keySet(), changed);
	}

	/** Settles the edits of the shards of lost nodes, and returns their versions. */
	private Map<NodeName, ShardVersion> settle(Members members) {
		Map<NodeName, ShardVersion> lost = new HashMap<>();
		for (NodeName node : this.shards.nodes()) {
			if (node.equals(this.shards.self) || members.of(node) != null) {
				continue;
			}
			this.hazelcastMap.write(this.writes.settle(node));
			ShardVersion version = this.shards.version(node);
			if (!version.equals(ShardVersion.NONE)) {
				lost.put(node, version);
			}
		}
		return lost;
	}

	/** A node that has just returned keeps its shard. */
	private boolean dropIfForgotten(NodeName node) {
		synchronized (this.shards) {
			boolean isGone = !node.equals(this.shards.self) && this.isForgotten.test(node)
					&& this.channel.members().of(node) == null;
			if (isGone) {
				this.shards.drop(node);
			}
			return isGone;
		}
	}

	private void connect(Members members) {
		// after a merge, this member has a new id, and the others may have forgotten it
		boolean isMerged = !members.self().getUuid().equals(this.member);
		this.member = members.self().getUuid();
		List<Member> others = members.peers();
		Set<UUID> ids = others.stream().map(Member::getUuid).collect(Collectors.toSet());
		this.peers.forEach((id, peer) -> {
			if (isMerged || !ids.contains(id)) {
				this.peers.remove(id);
				peer.close();
			}
		});
		for (Member other : others) {
			if (!this.peers.containsKey(other.getUuid())) {
				ShardSender<V> peer = new ShardSender<>(other, this.channel, this.offers,
						new SendThrottle(this.peers::size, this.delay));
				this.peers.put(other.getUuid(), peer);
				peer.start();
			}
		}
	}

	private void awaitPeers() {
		long start = System.nanoTime();
		Duration patience = WriteBarrier.PATIENCE;
		ShardVersion version = this.offers.own();
		if (version == null) {
			return;
		}
		try {
			this.peers.values().forEach((peer) -> peer.hurry(version));
			for (ShardSender<V> peer : this.peers.values()) {
				peer.await(version, start, patience);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public synchronized void close() {
		this.isClosed = true;
		this.worker.close();
		this.hazelcastMap.close();
		this.peers.values().forEach(ShardSender::close);
	}

}
