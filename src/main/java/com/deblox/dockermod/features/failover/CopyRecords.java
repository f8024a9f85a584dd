package com.deblox.dockermod.features.failover;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.LocalCopy;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.events.RelocationListener;
import org.jspecify.annotations.Nullable;

/**
 * The records of all copies in the cluster. Reads need no network. Thread-safe.
 */
final class CopyRecords {

	/** The limit for all records together, which is enough for about 4,000 containers. */
	private static final int MOST_BYTES = 10_000_000;

	private static final int MOST_BYTES_OF_USER = 1_000_000;

	/**
	 * How long the record of a removed container is kept. A host that returns within this
	 * time does not bring the container back.
	 */
	private static final Duration END_KEPT = Duration.ofDays(30);

	/**
	 * Replaces {@link #END_KEPT} while an owner has more removed containers than
	 * {@link #MANY}, or than {@link #MANY_OF_USER} if the owner is a user.
	 */
	private static final Duration END_KEPT_IF_MANY = Duration.ofHours(1);

	private static final int MANY = 10_000;

	private static final int MANY_OF_USER = 200;

	private final DurableMap<CopyRecord> map;

	private final NodeName self;

	private final Clock clock;

	/** The keys of the records by the short ids of their containers. */
	private final Map<String, Set<String>> keys = new ConcurrentHashMap<>();

	private final Set<String> ownLineages = ConcurrentHashMap.newKeySet();

	/** The number of removed containers by owner. */
	private final Map<String, Integer> ended = new ConcurrentHashMap<>();

	CopyRecords(DurableMap<CopyRecord> map, NodeName self, Clock clock) {
		this.map = map;
		this.self = self;
		this.clock = clock;
		map.expire(this::isExpired);
		addListener((key, before, now) -> {
			countEnded(before, -1);
			countEnded(now, 1);
		});
		addListener((key, before, now) -> {
			if (before != null && (now == null || !now.id().equals(before.id()))) {
				this.keys.computeIfPresent(shortId(before.id()),
						(id, keys) -> (keys.remove(key) && keys.isEmpty()) ? null : keys);
			}
			if (now != null && !now.id().isEmpty()) {
				this.keys.computeIfAbsent(shortId(now.id()), (id) -> new CopyOnWriteArraySet<>()).add(key);
			}
			if (now != null && now.node().equals(self.value()) && !now.isEnded()) {
				this.ownLineages.add(now.lineage());
			}
			else if (before != null && before.node().equals(self.value())) {
				this.ownLineages.remove(before.lineage());
			}
		});
	}

	private void countEnded(@Nullable CopyRecord copy, int difference) {
		if (copy != null && copy.isEnded()) {
			this.ended.merge(copy.owner(), difference, (count, more) -> (count + more == 0) ? null : count + more);
		}
	}

	/** Adds a listener, which first gets each existing record. It must not block. */
	void addListener(LocalCopy.Listener<CopyRecord> listener) {
		this.map.copy().addListener(listener);
	}

	Collection<CopyRecord> all() {
		return this.map.copy().all().values();
	}

	private Collection<CopyRecord> of(String lineage) {
		return this.map.copy().all().subMap(lineage + "/", lineage + "/" + Character.MAX_VALUE).values();
	}

	/** Returns the newest copy of a container, even if it is removed. */
	@Nullable CopyRecord current(String lineage) {
		return of(lineage).stream().max(CopyRecord.AGE).orElse(null);
	}

	boolean isCurrent(CopyRecord copy) {
		return of(copy.lineage()).stream().noneMatch((other) -> CopyRecord.AGE.compare(other, copy) > 0);
	}

	/** Returns the current copies that are not removed. */
	Stream<CopyRecord> living() {
		return all().stream().filter((copy) -> !copy.isEnded() && isCurrent(copy));
	}

	/** Returns the copy of this host, unless it is removed. */
	@Nullable CopyRecord own(String lineage) {
		return this.ownLineages.contains(lineage) ? ownOrEnded(lineage) : null;
	}

	@Nullable CopyRecord ownOrEnded(String lineage) {
		return this.map.copy().get(lineage + "/" + this.self);
	}

	/** Returns the lineages of this host's copies that are not removed, as a view. */
	Set<String> ownLineages() {
		return this.ownLineages;
	}

	/**
	 * Finds the newest record of a container. A renamed host has one under each name.
	 * @param node the node of the record, or {@code null} for any
	 * @param id the full or short id of the container
	 */
	@Nullable CopyRecord find(@Nullable NodeName node, String id) {
		Set<String> keys = (id.length() == DockerFormat.SHORT_ID || DockerFormat.isId(id)) ? this.keys.get(shortId(id))
				: null;
		return (keys == null) ? null
				: keys.stream()
					.map(this.map.copy()::get)
					.filter(Objects::nonNull)
					.filter((copy) -> node == null || copy.node().equals(node.value()))
					.max(CopyRecord.AGE)
					.orElse(null);
	}

	@Nullable CopyRecord findOwn(String id) {
		return find(this.self, id);
	}

	boolean isSuperseded(@Nullable NodeName node, String id) {
		CopyRecord copy = find(node, id);
		return copy != null && !isCurrent(copy);
	}

	/** Whether a container of a compose project has failed over from a host. */
	boolean hasFailedOver(String project, NodeName from) {
		return all().stream()
			.filter((copy) -> copy.summary().project().equals(project))
			.flatMap((copy) -> copy.relocations().stream())
			.anyMatch((relocation) -> !relocation.planned() && relocation.from().equals(from.value()));
	}

	/**
	 * Whether a record of this host is newer than its disk, as after a restore from a
	 * snapshot.
	 */
	boolean isNewerThanDisk(CopyRecord own) {
		return this.map.isNewerThanDisk(own.key());
	}

	private static String shortId(String id) {
		return id.substring(0, Math.min(id.length(), DockerFormat.SHORT_ID));
	}

	/** Stores a record if it differs, and waits until all nodes have it. */
	void put(CopyRecord copy) {
		CopyRecord before = this.map.copy().get(copy.key());
		if (before == null || !before.equals(copy.at(before.changed()))) {
			this.map.write(copy);
		}
	}

	long now() {
		return this.clock.millis();
	}

	/**
	 * Refuses a further container if the records would fill the memory of the nodes. For
	 * users, their removed containers also count, until those records expire.
	 * @param owner the owner of the container, or an empty string for the administrators
	 */
	void checkRoom(String owner) {
		// users cannot take the space reserved for the administrators
		boolean isFull = owner.isEmpty() ? size((copy) -> !copy.isEnded()) > MOST_BYTES
				: size((copy) -> !copy.isEnded() || !copy.owner().isEmpty()) > MOST_BYTES * 2 / 3;
		if (isFull || (!owner.isEmpty() && size((copy) -> owner.equals(copy.owner())) > MOST_BYTES_OF_USER)) {
			throw new EngineException(ErrorCode.TOO_LARGE, null,
					"The cluster has no room for the specs of more containers with a failover policy"
							+ (isFull ? "" : " of " + owner) + ": remove those that nobody needs"
							+ ((!owner.isEmpty() && hasManyEnded(owner)) ? ", and wait an hour" : ""));
		}
	}

	private long size(Predicate<CopyRecord> counts) {
		return all().stream().filter(counts).mapToLong((copy) -> this.map.size(copy.key())).sum();
	}

	/**
	 * Whether the map may drop a record. The current record of a container expires last,
	 * because an older one would otherwise become current.
	 */
	private boolean isExpired(CopyRecord copy) {
		CopyRecord current = Objects.requireNonNullElse(current(copy.lineage()), copy);
		if (!copy.isEnded()) {
			return !isCurrent(copy) && !copy.node().equals(this.self.value()) && isOlder(current.born(), END_KEPT);
		}
		return isOlder(copy.changed(), hasManyEnded(copy.owner()) ? END_KEPT_IF_MANY : END_KEPT)
				&& (!isCurrent(copy) || of(copy.lineage()).size() == 1);
	}

	private boolean hasManyEnded(String owner) {
		return this.ended.getOrDefault(owner, 0) > (owner.isEmpty() ? MANY : MANY_OF_USER);
	}

	private boolean isOlder(long time, Duration age) {
		return time < now() - age.toMillis();
	}

	/** Adds a listener for the relocations that happen after this call. */
	void addRelocationListener(RelocationListener listener) {
		long began = now();
		addListener((key, before, now) -> {
			if (now != null && !now.isEnded() && now.label().relocation() != null && now.born() >= began
					&& (before == null || before.born() != now.born()) && isCurrent(now)) {
				listener.relocated(now.toStatus().lastRelocation());
			}
		});
	}

}
