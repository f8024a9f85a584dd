package com.deblox.dockermod.cluster.replication;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.LocalCopy;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A map of the cluster that each node has in memory and in a {@link SealedFile}, so one
 * node is enough to keep it. The newest value of a key wins, and all nodes choose the
 * same one of two values with equal times. Thread-safe.
 * <p>
 * The map gives each value its time, and ignores the one that the value comes with. Each
 * change waits until all nodes have it, or a newer one. It holds even if the disk refuses
 * it, and the map tries the disk again each minute. The change then throws only if a
 * value has a {@link Value#diskNeed}.
 *
 * @param <V> the type of the values, whose JSON is the format between nodes and on disks
 */
public final class DurableMap<V extends DurableMap.Value> {

	private static final Logger logger = LoggerFactory.getLogger(DurableMap.class);

	/** A change that adds this much wins over each amendment of the same value. */
	private static final int LEAD = 2;

	private final MirroredMap<String> map;

	private final WriteBarrier barrier;

	private final SealedFile file;

	private final Class<V> type;

	private final NodeName self;

	private final InstantSource clock;

	/**
	 * The newest values. Entries stay here when the shared map loses them, as in a merge.
	 */
	private final LocalCopy<V> newest = new LocalCopy<>();

	/** The values as their writers wrote them, also with fields of later versions. */
	private final Map<String, String> texts = new ConcurrentHashMap<>();

	/** The keys whose values the file lacks. */
	private final Set<String> unsaved = ConcurrentHashMap.newKeySet();

	/** The keys whose values have come from other nodes, and not from the disk. */
	private final Set<String> received = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean isSavePending = new AtomicBoolean();

	/** Whether the file also has values that are gone or replaced. */
	private volatile boolean hasOldValues;

	private volatile Predicate<V> isExpired = (value) -> false;

	private boolean isOnDisk;

	/**
	 * Reads the file and the shared map. Blocks.
	 * @param name the name of the shared map
	 */
	public DurableMap(HazelcastInstance hazelcast, TaskHandlers handlers, String name, SealedFile file, Class<V> type,
			NodeName self, InstantSource clock) {
		this.map = new MirroredMap<>(hazelcast, name);
		this.barrier = new WriteBarrier(hazelcast, handlers, this.map);
		this.file = file;
		this.type = type;
		this.self = self;
		this.clock = clock;
		file.read().forEach((json) -> learn(json, false));
		this.unsaved.clear();
		this.map.addListener((key, before, now) -> {
			if (now != null && learn(now, true) && this.isSavePending.compareAndSet(false, true)) {
				Thread.ofVirtual().name("save-" + name).start(this::save);
			}
		});
	}

	/** Sets the test for values that nobody needs any more, such as old deletions. */
	public void expire(Predicate<V> isExpired) {
		this.isExpired = isExpired;
	}

	/** Returns this node's copy, which only this class may change. */
	public LocalCopy<V> copy() {
		return this.newest;
	}

	/**
	 * Whether this node's disk lacked a value at the start. If the node itself wrote the
	 * value, the disk was rolled back to an earlier state.
	 * @return {@code false} also if this node stores nothing
	 */
	public boolean isNewerThanDisk(String key) {
		return this.file.isStored() && this.received.contains(key);
	}

	/** Returns the length of a value's JSON, or 0 if there is no value. */
	public int size(String key) {
		return this.texts.getOrDefault(key, "").length();
	}

	/** Stores a new fact, which wins over all that has happened before. */
	public void write(V value) {
		write(List.of(value));
	}

	/** Stores new facts with different keys. A full disk leaves none of them out. */
	public void write(List<V> values) {
		Map<String, String> stamped = new LinkedHashMap<>();
		for (V value : values) {
			V before = this.newest.get(value.key());
			stamped.put(value.key(), ValueTimes.stamp(value,
					Math.max(this.clock.millis(), (before != null) ? before.changed() + LEAD : 0)));
		}
		if (!stamped.isEmpty()) {
			store(stamped);
			values.forEach(this::requireOnDisk);
		}
	}

	/**
	 * Replaces a value that the caller has seen, and loses against any new fact since
	 * then. It adds only a millisecond, so the time still says when that value was new.
	 */
	public void amend(V seen, V next) {
		storeAt(next, seen.changed() + 1);
	}

	/**
	 * Like {@link #amend}, but also wins over another node's amendment of the same value.
	 * @return the value with its time
	 */
	public V overrule(V seen, V next) {
		return Objects.requireNonNull(parse(storeAt(next, seen.changed() + LEAD)));
	}

	private String storeAt(V value, long time) {
		String json = ValueTimes.stamp(value, time);
		store(Map.of(value.key(), json));
		requireOnDisk(value);
		return json;
	}

	/** Stores the JSON of some keys as it is, and waits for the other nodes. */
	void store(Map<String, String> values) {
		values.values().forEach((json) -> learn(json, false));
		save();
		values.forEach((key, json) -> offer(key, json, this.map.get(key), true));
		awaitOthers(Set.copyOf(values.keySet()));
	}

	private void awaitOthers(Set<String> keys) {
		this.map.reload(keys);
		this.barrier.written(keys);
		this.barrier.await();
	}

	/** Throws if a value of this map needs the disk, and that still refuses it. */
	public void requireOnDisk(V value) {
		Optional.ofNullable(value.diskNeed()).flatMap(this::findFailure).ifPresent((message) -> {
			throw new EngineException(ErrorCode.INTERNAL, this.self, message);
		});
	}

	/** Returns the message of a need if the disk lacks a value, and still refuses it. */
	public Optional<String> findFailure(DiskNeed need) {
		return ((need.needsFolder() || this.file.isStored()) && !save())
				? Optional.of(need.message() + " " + this.self + " " + this.file.failure()) : Optional.empty();
	}

	/** Returns the JSON of the values of some keys. Blocks. */
	List<String> export(Predicate<String> keys) {
		refresh();
		return new TreeMap<>(this.texts).entrySet()
			.stream()
			.filter((entry) -> keys.test(entry.getKey()))
			.map(Map.Entry::getValue)
			.toList();
	}

	/**
	 * Stores exported values, and waits until all nodes have them, or newer ones.
	 * @return whether this node could read all of them, and has them on its disk
	 */
	boolean merge(List<String> exported) {
		List<String> keys = exported.stream()
			.flatMap((json) -> Stream.ofNullable(parse(json)))
			.map(Value::key)
			.toList();
		exported.forEach((json) -> learn(json, false));
		boolean isSaved = save();
		restore();
		awaitOthers(Set.copyOf(keys));
		return isSaved && keys.size() == exported.size();
	}

	/**
	 * Reads all values of the shared map, also those whose events are on their way.
	 * Blocks.
	 */
	public void refresh() {
		if (!this.map.shared().values().stream().filter((json) -> learn(json, true)).toList().isEmpty()) {
			save();
		}
	}

	private boolean learn(String json, boolean isReceived) {
		V value = parse(json);
		if (value == null) {
			return false;
		}
		synchronized (this.newest) {
			V known = this.newest.get(value.key());
			if (known != null && !ValueTimes.isNewer(value, json, known, this.texts.getOrDefault(value.key(), ""))) {
				return false;
			}
			this.texts.put(value.key(), json);
			if (known == null || !value.repeats(known)) {
				this.unsaved.add(value.key());
			}
			if (isReceived) {
				this.received.add(value.key());
			}
			else {
				this.received.remove(value.key());
			}
			this.newest.set(value.key(), value);
			return true;
		}
	}

	private @Nullable V parse(String json) {
		try {
			return JsonMapper.shared().readValue(json, this.type);
		}
		catch (JacksonException ex) {
			// its message could show secrets
			logger.warn("This node ignores an entry of {} that it cannot read: upgrade it",
					this.map.shared().getName());
			return null;
		}
	}

	/** Returns whether the file has all values. Changes meanwhile share one write. */
	synchronized boolean save() {
		this.isSavePending.set(false);
		Map<String, String> changed = new HashMap<>();
		for (String key : List.copyOf(this.unsaved)) {
			this.unsaved.remove(key);
			changed.compute(key, (same, none) -> this.texts.get(key));
		}
		if (!changed.isEmpty() || !this.isOnDisk) {
			this.hasOldValues = this.file.append(changed);
			this.isOnDisk = this.hasOldValues || this.file.write(Map.copyOf(this.texts));
		}
		return this.isOnDisk;
	}

	/**
	 * Rewrites the whole file if it has old values or an old secret, or if a write
	 * failed.
	 */
	public synchronized void reseal() {
		if (this.hasOldValues || !this.unsaved.isEmpty() || (!this.texts.isEmpty() && !this.file.isCurrent())) {
			this.hasOldValues = false;
			this.unsaved.clear();
			this.isOnDisk = this.file.write(Map.copyOf(this.texts));
		}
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
			this.received.remove(value.key());
			this.hasOldValues = true;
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
		own.forEach((key, json) -> offer(key, json, shared.get(key), false));
	}

	/**
	 * Writes a value to the shared map, unless that has a newer one. It tries again if
	 * another node writes in between, because no later repair would see the difference.
	 */
	private void offer(String key, String json, @Nullable String expected, boolean replacesUnreadable) {
		IMap<String, String> shared = this.map.shared();
		String there = expected;
		while (there == null || (!there.equals(json) && replaces(json, there, replacesUnreadable))) {
			if ((there != null) ? shared.replace(key, there, json) : shared.putIfAbsent(key, json) == null) {
				return;
			}
			there = shared.get(key);
		}
	}

	private boolean replaces(String json, String other, boolean replacesUnreadable) {
		V own = parse(json);
		V theirs = parse(other);
		return (own != null && theirs != null) ? ValueTimes.isNewer(own, json, theirs, other) : replacesUnreadable;
	}

	MirroredMap<String> mirror() {
		return this.map;
	}

	/** Whether this node knows all values of its file, unlike with a wrong secret. */
	public boolean isOpened() {
		return this.file.isOpened();
	}

	/** A value of a {@link DurableMap}. */
	public interface Value {

		String key();

		/**
		 * The time of the change, in milliseconds since 1970. It orders the values of a
		 * key. The map sets it in the JSON, where it must have this name.
		 */
		long changed();

		/**
		 * Whether it adds nothing to an earlier value of its key that a restart of all
		 * nodes must keep. It then reaches their memory, and causes no write to a disk.
		 */
		default boolean repeats(Value earlier) {
			return false;
		}

		/** Returns {@code null} if the memory of the nodes is enough for a while. */
		default @Nullable DiskNeed diskNeed() {
			return null;
		}

	}

}
