package com.deblox.dockermod.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import com.deblox.dockermod.cluster.LocalCopy;
import com.deblox.dockermod.cluster.MirroredMap;
import com.deblox.dockermod.cluster.WriteBarrier;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A map of the cluster that each node has in memory and in a {@link SealedFile}, so one
 * node is enough to keep it. The newest value of a key wins. Thread-safe.
 *
 * @param <V> the type of the values, whose JSON is the format between nodes and on disks
 */
public final class DurableMap<V extends DurableMap.Value> {

	private final MirroredMap<String> map;

	private final WriteBarrier barrier;

	private final SealedFile file;

	private final Class<V> type;

	/** Neither a lost nor a merged map removes anything here. */
	private final LocalCopy<V> newest = new LocalCopy<>();

	/** The values as their writers wrote them, also with fields of later versions. */
	private final Map<String, String> texts = new ConcurrentHashMap<>();

	private final AtomicBoolean isChanged = new AtomicBoolean();

	private volatile Predicate<V> isExpired = (value) -> false;

	private boolean isOnDisk;

	/**
	 * Reads the file and the shared map. Blocks.
	 * @param hazelcast this node's member
	 * @param name the name of the shared map
	 * @param file the file
	 * @param type the type of the values
	 */
	public DurableMap(HazelcastInstance hazelcast, String name, SealedFile file, Class<V> type) {
		this.map = new MirroredMap<>(hazelcast, name);
		this.barrier = new WriteBarrier(hazelcast, this.map);
		this.file = file;
		this.type = type;
		file.read().forEach(this::learn);
		this.map.addListener((key, before, now) -> {
			if (now != null && learn(now) && this.isChanged.compareAndSet(false, true)) {
				Thread.ofVirtual().name("save-" + name).start(this::save);
			}
		});
	}

	/**
	 * Sets the test for values that nobody needs any more, such as old deletions.
	 * @param isExpired the test
	 */
	public void expire(Predicate<V> isExpired) {
		this.isExpired = isExpired;
	}

	/**
	 * Gets the values.
	 * @return this node's copy, which only this class may change
	 */
	public LocalCopy<V> copy() {
		return this.newest;
	}

	/**
	 * Measures a value.
	 * @param key its key
	 * @return the length of its JSON, or 0
	 */
	public int size(String key) {
		return this.texts.getOrDefault(key, "").length();
	}

	/**
	 * Stores a value, and waits until all nodes have it.
	 * @param value the value
	 * @return whether it is on the disk of this node
	 */
	public boolean put(V value) {
		String json = JsonMapper.shared().writeValueAsString(value);
		learn(json);
		this.isChanged.set(true);
		boolean isOnDisk = save();
		this.map.put(value.key(), json);
		this.barrier.written(List.of(value.key()));
		this.barrier.await();
		return isOnDisk;
	}

	private boolean learn(String json) {
		V value = parse(json);
		synchronized (this.newest) {
			V known = this.newest.get(value.key());
			if (known != null && known.changed() >= value.changed()) {
				return false;
			}
			this.texts.put(value.key(), json);
			this.newest.set(value.key(), value);
			return true;
		}
	}

	private V parse(String json) {
		return JsonMapper.shared().readValue(json, this.type);
	}

	/** Changes that come during a write share the next one. */
	private synchronized boolean save() {
		if (this.isChanged.getAndSet(false)) {
			this.isOnDisk = this.file.write(Map.copyOf(this.texts));
		}
		return this.isOnDisk;
	}

	/** Writes the file again if the secret has changed, or if the last write failed. */
	public void reseal() {
		if (!this.texts.isEmpty() && !this.file.isCurrent()) {
			this.isChanged.set(true);
		}
		save();
	}

	/** Removes the values that have expired. Blocks. */
	void removeExpired() {
		for (V value : this.newest.all().values()) {
			String json = this.isExpired.test(value) ? forget(value) : null;
			if (json != null) {
				this.map.shared().remove(value.key(), json);
			}
		}
	}

	private @Nullable String forget(V value) {
		synchronized (this.newest) {
			if (!value.equals(this.newest.get(value.key()))) {
				return null;
			}
			this.newest.set(value.key(), null);
			return this.texts.remove(value.key());
		}
	}

	/**
	 * Writes the values that the shared map lacks, as after a merge or a loss. Blocks.
	 */
	public void restore() {
		removeExpired();
		Map<String, String> own = Map.copyOf(this.texts);
		Map<String, String> shared = own.isEmpty() ? Map.of() : this.map.shared().getAll(own.keySet());
		own.forEach((key, json) -> {
			String there = shared.get(key);
			if (there == null) {
				this.map.shared().putIfAbsent(key, json);
			}
			else if (!there.equals(json) && parse(json).changed() > parse(there).changed()) {
				this.map.shared().replace(key, there, json);
			}
		});
	}

	MirroredMap<String> mirror() {
		return this.map;
	}

	/**
	 * A value of such a map.
	 */
	public interface Value {

		String key();

		/**
		 * Orders the values of a key.
		 * @return the time of the change, in milliseconds since 1970
		 */
		long changed();

	}

}
