package com.deblox.dockermod.cluster.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.LocalCopy;
import org.jspecify.annotations.Nullable;

/**
 * A map of the cluster whose entries belong to nodes. The entries of one node are its
 * <em>shard</em>. Each node writes its own shard, and has a copy of all others, also of
 * those of lost nodes. If several nodes have an entry with one key, the map has them all.
 * Lists and listeners then get the later ones under longer keys, which {@link #get}
 * knows, too.
 * <p>
 * Reads take no lock. A write changes this node's copy at once, and does not wait for the
 * network. Listeners run one at a time, and must not block.
 */
public final class ShardedMap<V> {

	private final Shards<V> shards;

	private final ShardWriter<V> writes;

	private final Runnable barrier;

	ShardedMap(Shards<V> shards, ShardWriter<V> writes, Runnable barrier) {
		this.shards = shards;
		this.writes = writes;
		this.barrier = barrier;
	}

	public @Nullable V get(String key) {
		return this.shards.copy.get(key);
	}

	/** Returns the entry that one node has for a key, or {@code null}. */
	public @Nullable V get(NodeName node, String key) {
		V value = get(this.shards.keyInCopy(node, key));
		return (value != null && this.shards.nodeOf(value).equals(node)) ? value : null;
	}

	/** Returns the entries that all nodes have for a key. */
	public List<V> everywhere(String key) {
		return List.copyOf(all().subMap(key, key + (char) (Shards.SEPARATOR + 1)).values());
	}

	/**
	 * Like {@link #everywhere}, but takes a lock, so that all listeners have seen the
	 * entries, and their counts agree with them.
	 */
	public List<V> announced(String key) {
		synchronized (this.shards) {
			return everywhere(key);
		}
	}

	/** Returns a live, read-only view of the entries of all nodes, sorted by key. */
	public NavigableMap<String, V> all() {
		return this.shards.copy.all();
	}

	public Collection<V> values() {
		return all().values();
	}

	/**
	 * Returns an entry of this node, or {@code null}. It takes a lock, but is faster than
	 * {@link #get} in a large cluster.
	 */
	public @Nullable V own(String key) {
		synchronized (this.shards) {
			return this.shards.of(this.shards.self).entries.get(key);
		}
	}

	/** Returns a copy of the keys of this node's entries. */
	public Set<String> ownKeys() {
		synchronized (this.shards) {
			return Set.copyOf(this.shards.of(this.shards.self).entries.keySet());
		}
	}

	/**
	 * Writes an entry. If it belongs to another node, that node keeps an entry that it
	 * has already.
	 */
	public void put(String key, V value) {
		this.writes.write(this.shards.nodeOf(value), List.of(new EntryChange<>(key, value)));
	}

	public void putIfAbsent(String key, V value) {
		synchronized (this.shards) {
			if (get(this.shards.nodeOf(value), key) == null) {
				put(key, value);
			}
		}
	}

	/** Adds those of some entries that the shard of a lost node lacks. */
	public void restore(NodeName lost, Collection<V> values, Function<V, String> key) {
		this.writes.restore(lost,
				values.stream()
					.filter((value) -> get(lost, key.apply(value)) == null)
					.map((value) -> new EntryChange<V>(key.apply(value), value))
					.toList());
	}

	/** Removes an entry of any node. */
	public void remove(String key) {
		synchronized (this.shards) {
			V value = get(key);
			if (value != null) {
				int end = key.indexOf(Shards.SEPARATOR);
				remove(this.shards.nodeOf(value), (end < 0) ? key : key.substring(0, end));
			}
		}
	}

	public void remove(NodeName node, String key) {
		synchronized (this.shards) {
			if (get(node, key) != null) {
				this.writes.write(node, List.of(new EntryChange<>(key, null)));
			}
		}
	}

	/**
	 * Writes the differences between some entries of this node and its shard.
	 * @param actual the entries that the shard must have
	 * @param known the keys of the entries to remove, unless they are among these
	 * @return the keys of all entries that differed
	 */
	public Set<String> replace(Map<String, V> actual, Collection<String> known) {
		List<EntryChange<V>> changes = new ArrayList<>();
		synchronized (this.shards) {
			Map<String, V> own = this.shards.of(this.shards.self).entries;
			actual.forEach((key, value) -> {
				if (!value.equals(own.get(key))) {
					changes.add(new EntryChange<>(key, value));
				}
			});
			known.stream()
				.filter((key) -> !actual.containsKey(key) && own.containsKey(key))
				.forEach((key) -> changes.add(new EntryChange<>(key, null)));
			this.writes.write(this.shards.self, changes);
		}
		return changes.stream().map(EntryChange::key).collect(Collectors.toSet());
	}

	/**
	 * Waits until all nodes have what this node has written into its shard. The client's
	 * next request can then go to any node. A node that hangs delays requests only during
	 * the first two seconds of the hang.
	 */
	public void awaitPeers() {
		this.barrier.run();
	}

	/** Adds a listener. It first gets each present entry, and then each change. */
	public void addListener(LocalCopy.Listener<V> listener) {
		// each change takes this lock before that of the copy, and a listener may need it
		synchronized (this.shards) {
			this.shards.copy.addListener(listener);
		}
	}

	/**
	 * Adds a listener for the entries of this node that another node has written or
	 * removed. Such an entry may differ from what the daemon has.
	 * @param listener gets the key, and must not block
	 */
	public void onEdited(Consumer<String> listener) {
		this.writes.onMerge(listener);
	}

	/**
	 * Replaces parts of a new value by equal objects that the map holds already, to save
	 * memory.
	 */
	@FunctionalInterface
	public interface Sharing<V> {

		/**
		 * Creates an equal value that shares objects. Must not block.
		 * @param before the value until now, or {@code null} if there was none
		 * @return the value that the map will hold
		 */
		V share(V now, String key, @Nullable V before);

	}

}
