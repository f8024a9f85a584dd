package com.deblox.dockermod.cluster.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Members;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.EntryRemovingProcessor;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;

/**
 * Keeps the shards in Hazelcast's own map, too. A node that starts reads this map if no
 * peer can send the shards. One thread writes in the background, because a member that
 * hangs blocks its part of the map.
 */
final class HazelcastMap<V> {

	/** The field with the name of the node, in the values of all sharded maps. */
	static final String NODE = "node";

	private static final int WRITE_BATCH = 1000;

	/** In this time, a new container usually starts: one write is enough for both. */
	private static final Duration PAUSE = Duration.ofMillis(500);

	/** No client waits for this map, so its batches can be much larger than others. */
	private static final int DELAYS = 10;

	private final ShardChannel channel;

	private final IMap<String, V> map;

	private final Shards<V> shards;

	private final ShardWriter<V> writes;

	private final Supplier<Duration> pause;

	private final BackgroundTask worker;

	private final Semaphore hurry = new Semaphore(0);

	private final Map<String, EntryChange<V>> edits = new ConcurrentHashMap<>();

	private final Set<Integer> lostPartitions = ConcurrentHashMap.newKeySet();

	/** The lost and the forgotten nodes whose entries in the map can be wrong. */
	private final Set<NodeName> lostNodes = ConcurrentHashMap.newKeySet();

	/** Whether the map can differ in any way from this node's shard. */
	private final AtomicBoolean isUnknown = new AtomicBoolean(true);

	/** The version of this node's shard that the map has. */
	private volatile ShardVersion written = ShardVersion.NONE;

	private volatile boolean isFirst;

	HazelcastMap(ShardChannel channel, Shards<V> shards, ShardWriter<V> writes, Supplier<Duration> pause) {
		this.pause = pause;
		this.channel = channel;
		this.map = channel.hazelcast().getMap(channel.map());
		this.shards = shards;
		this.writes = writes;
		this.worker = channel.worker("write the shared map", this::run);
	}

	/**
	 * Returns the time between two writes, for the current delay of the other batches.
	 */
	static Duration pause(Duration batchDelay) {
		return PAUSE.plus(batchDelay.multipliedBy(DELAYS));
	}

	/** Reads the shards that this node does not have. Blocks. */
	void fill() {
		Set<NodeName> known = this.shards.nodes();
		Map<NodeName, List<EntryChange<V>>> found = new HashMap<>();
		(known.isEmpty() ? this.map.entrySet() : this.map.entrySet(Predicates.not(entriesOf(known))))
			.forEach((entry) -> found.computeIfAbsent(this.shards.nodeOf(entry.getValue()), (node) -> new ArrayList<>())
				.add(new EntryChange<>(entry.getKey(), entry.getValue())));
		found.forEach(
				(node, entries) -> this.shards.apply(new Delta<>(node, ShardVersion.NONE, ShardVersion.NONE, entries)));
	}

	void start() {
		this.writes.onOwnChange((keys) -> this.worker.wake());
		this.map.addPartitionLostListener((event) -> {
			this.lostPartitions.add(event.getPartitionId());
			this.worker.wake();
		});
		this.channel.hazelcast().getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
				// Hazelcast has discarded the map of this side
				compareSoon();
			}
		});
		this.worker.start();
	}

	/**
	 * Reacts to a change of the members. Does not block.
	 * @param lost the lost nodes whose shards have a version
	 * @param changed those whose version is new, and the nodes that were just forgotten
	 */
	void follow(Members members, Set<NodeName> lost, Set<NodeName> changed) {
		boolean wasFirst = this.isFirst;
		this.isFirst = members.isFirst();
		if (this.isFirst && this.lostNodes.addAll(wasFirst ? changed : lost)) {
			this.worker.wake();
		}
	}

	private void compareSoon() {
		this.isUnknown.set(true);
		this.hurry.release();
		this.worker.wake();
	}

	/** Writes this node's edits of the shard of a lost node. */
	void write(List<EntryChange<V>> edits) {
		edits.forEach((edit) -> this.edits.put(edit.key(), edit));
		if (!edits.isEmpty()) {
			this.worker.wake();
		}
	}

	private void run() throws InterruptedException {
		if (this.writes.isClaimed()) {
			writeOwn();
		}
		for (EntryChange<V> edit : List.copyOf(this.edits.values())) {
			V value = edit.value();
			if (value != null) {
				this.map.putIfAbsent(edit.key(), value);
			}
			else {
				this.map.delete(edit.key());
			}
			this.edits.remove(edit.key(), edit);
		}
		restoreLostPartitions();
		writeLostShards();
		if (this.hurry.tryAcquire(this.pause.get().toMillis(), TimeUnit.MILLISECONDS)) {
			this.hurry.drainPermits();
		}
	}

	private void writeOwn() {
		if (this.isUnknown.getAndSet(false)) {
			this.written = ShardVersion.NONE;
		}
		Delta<V> delta = this.shards.since(this.shards.self, this.written);
		store(delta.isWhole() ? differences(delta) : delta.changes());
		this.written = delta.to();
	}

	private Predicate<String, V> entriesOf(Set<NodeName> nodes) {
		return Predicates.in(NODE, nodes.stream().map(NodeName::value).toArray(String[]::new));
	}

	private List<EntryChange<V>> differences(Delta<V> shard) {
		Map<String, V> there = new HashMap<>();
		this.map.entrySet(entriesOf(Set.of(shard.node())))
			.forEach((entry) -> there.put(entry.getKey(), this.shards.complete(entry.getKey(), entry.getValue())));
		List<EntryChange<V>> differences = new ArrayList<>(shard.changes());
		differences.removeIf((entry) -> entry.equals(new EntryChange<>(entry.key(), there.remove(entry.key()))));
		there.keySet().forEach((key) -> differences.add(new EntryChange<>(key, null)));
		return differences;
	}

	private void store(List<EntryChange<V>> changes) {
		changes.stream().gather(Gatherers.windowFixed(WRITE_BATCH)).forEach(this::storeBatch);
	}

	private void storeBatch(List<EntryChange<V>> changes) {
		Map<String, V> written = new HashMap<>();
		Set<Object> deleted = new HashSet<>();
		for (EntryChange<V> change : changes) {
			V value = change.value();
			if (value != null) {
				written.put(change.key(), value);
			}
			else {
				deleted.add(change.key());
			}
		}
		if (!deleted.isEmpty()) {
			// the processor of IMap.removeAll
			this.channel.hazelcast()
				.getMap(this.channel.map())
				.executeOnKeys(deleted, EntryRemovingProcessor.ENTRY_REMOVING_PROCESSOR);
		}
		if (!written.isEmpty()) {
			this.map.setAll(written);
		}
	}

	/**
	 * Each node restores its own entries, and the first member those of the lost nodes.
	 */
	private void restoreLostPartitions() {
		Set<Integer> lost = new HashSet<>(this.lostPartitions);
		if (lost.isEmpty()) {
			return;
		}
		this.lostPartitions.removeAll(lost);
		try {
			Members members = this.channel.members();
			PartitionService partitions = this.channel.hazelcast().getPartitionService();
			for (NodeName node : this.shards.nodes()) {
				if ((members.of(node) != null) ? members.isSelf(node) : members.isFirst()) {
					List<EntryChange<V>> entries = this.shards.since(node, ShardVersion.NONE)
						.changes()
						.stream()
						.filter((entry) -> lost.contains(partitions.getPartition(entry.key()).getPartitionId()))
						.toList();
					if (members.isSelf(node)) {
						store(entries);
					}
					else {
						storeWhileLost(node, entries);
					}
				}
			}
		}
		catch (RuntimeException ex) {
			this.lostPartitions.addAll(lost);
			throw ex;
		}
	}

	/** A node can die before it has written its last changes. */
	private void writeLostShards() {
		for (NodeName node : Set.copyOf(this.lostNodes)) {
			ShardVersion version = this.shards.version(node);
			if (isLost(node)) {
				storeWhileLost(node, differences(this.shards.since(node, ShardVersion.NONE)));
			}
			if (version.equals(this.shards.version(node))) {
				this.lostNodes.remove(node);
			}
		}
	}

	/**
	 * Hazelcast repeats a running write after a merge. A batch would then replace the
	 * newer entries that the node has written on its side of the split.
	 */
	private void storeWhileLost(NodeName node, List<EntryChange<V>> changes) {
		for (EntryChange<V> change : changes) {
			if (!isLost(node)) {
				return;
			}
			V value = change.value();
			if (value == null) {
				this.map.delete(change.key());
				continue;
			}
			V there = this.map.putIfAbsent(change.key(), value);
			if (there != null && !this.shards.complete(change.key(), there).equals(value) && isLost(node)) {
				this.map.set(change.key(), value);
			}
		}
	}

	private boolean isLost(NodeName node) {
		return this.channel.members().of(node) == null;
	}

	void close() {
		this.worker.close();
	}

}
