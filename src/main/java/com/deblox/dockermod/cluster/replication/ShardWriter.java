package com.deblox.dockermod.cluster.replication;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * Applies the changes that this node makes. A change of its own shard gives it a new
 * version. A change of another shard is an <em>edit</em>: it shows here at once, and the
 * node of that shard has the last word. Thread-safe. No listener may block.
 */
final class ShardWriter<V> {

	/** Limits the memory while another node does not answer. */
	private static final int MOST_EDITS = 10_000;

	private final Shards<V> shards;

	private final List<Consumer<List<String>>> ownListeners = new CopyOnWriteArrayList<>();

	private final List<Runnable> editListeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<String>> mergeListeners = new CopyOnWriteArrayList<>();

	/** The series in which this process writes. The lock of the shards guards it. */
	private long series = -1;

	ShardWriter(Shards<V> shards) {
		this.shards = shards;
	}

	/** The listener gets the keys of each new version of this node's shard. */
	void onOwnChange(Consumer<List<String>> listener) {
		this.ownListeners.add(listener);
	}

	void onEdit(Runnable listener) {
		this.editListeners.add(listener);
	}

	/** The listener gets the key of each entry of this node that another one edited. */
	void onMerge(Consumer<String> listener) {
		this.mergeListeners.add(listener);
	}

	/**
	 * Continues the shard that the last process of this node left. The version numbers
	 * start from the current time, so that they also grow if no node remembers that
	 * shard.
	 * @param again whether a new series begins even if this process has one
	 */
	void claim(boolean again) {
		synchronized (this.shards) {
			if (again || !isClaimed()) {
				ChangeLog log = this.shards.of(this.shards.self).log;
				this.series = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);
				long number = Math.max(log.version().number() + 1, System.currentTimeMillis() * 1000);
				log.add(new ShardVersion(number, this.series), List.of());
				this.ownListeners.forEach((listener) -> listener.accept(List.of()));
			}
		}
	}

	/**
	 * Whether this process writes the shard. Of two members with one name, the younger
	 * only has a copy of the other one's shard.
	 */
	boolean isClaimed() {
		synchronized (this.shards) {
			return this.shards.version(this.shards.self).series() == this.series;
		}
	}

	void write(NodeName node, List<EntryChange<V>> changes) {
		synchronized (this.shards) {
			if (changes.isEmpty()) {
				return;
			}
			Shard<V> shard = this.shards.of(node);
			if (node.equals(this.shards.self)) {
				writeOwn(shard, changes);
			}
			else if (shard.edits.size() < MOST_EDITS) {
				this.shards.setAll(shard, changes);
				changes.forEach((change) -> shard.edits.put(change.key(), change));
				this.editListeners.forEach(Runnable::run);
			}
		}
	}

	/** Unlike other edits, these do not come back after another node has removed them. */
	void restore(NodeName lost, List<EntryChange<V>> changes) {
		synchronized (this.shards) {
			write(lost, changes);
			settle(lost);
			this.shards.of(lost).added.clear();
		}
	}

	private void writeOwn(Shard<V> shard, List<EntryChange<V>> changes) {
		List<String> keys = this.shards.setAll(shard, changes);
		if (isClaimed()) {
			shard.log.add(shard.log.version().next(), keys);
			this.ownListeners.forEach((listener) -> listener.accept(keys));
		}
		else {
			shard.log.reset(ShardVersion.NONE);
		}
	}

	/**
	 * Merges the edits of another node into this node's shard, but replaces no entry.
	 * Each of these keys counts as changed, so that the other node gets the result.
	 */
	void mergeEdits(List<EntryChange<V>> edits) {
		synchronized (this.shards) {
			Shard<V> own = this.shards.of(this.shards.self);
			writeOwn(own, edits.stream().map((edit) -> {
				V present = own.entries.get(edit.key());
				return (edit.value() != null && present != null) ? new EntryChange<V>(edit.key(), present) : edit;
			}).toList());
		}
		edits.forEach((edit) -> this.mergeListeners.forEach((listener) -> listener.accept(edit.key())));
	}

	List<EntryChange<V>> edits(NodeName node) {
		synchronized (this.shards) {
			return List.copyOf(this.shards.of(node).edits.values());
		}
	}

	/**
	 * Finalizes the edits of a lost node's shard. The other nodes get them as a new
	 * version, and nodes that make the same edits compute the same version.
	 */
	List<EntryChange<V>> settle(NodeName node) {
		synchronized (this.shards) {
			Shard<V> shard = this.shards.of(node);
			write(node,
					shard.added.values().stream().filter((edit) -> !shard.entries.containsKey(edit.key())).toList());
			List<EntryChange<V>> edits = edits(node);
			if (!edits.isEmpty()) {
				// the same number, so that a last change of the node itself comes later
				ShardVersion last = shard.log.version();
				long series = last.series() + 1 + Integer.toUnsignedLong(shard.edits.keySet().hashCode());
				shard.log.add(new ShardVersion(last.number(), series), shard.edits.keySet());
				edits.forEach((edit) -> shard.added.compute(edit.key(),
						(key, before) -> (edit.value() != null) ? edit : null));
			}
			shard.edits.clear();
			return edits;
		}
	}

}
