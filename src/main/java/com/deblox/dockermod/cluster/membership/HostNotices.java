package com.deblox.dockermod.cluster.membership;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.HostNotice.Kind;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The {@link HostNotice}s of all members, for the list of problems and {@code dockermod
 * doctor}. A node has at most one of each kind, and they end with its process. No public
 * method blocks.
 */
public final class HostNotices {

	private static final Logger logger = LoggerFactory.getLogger(HostNotices.class);

	/** The time for which a node reports an event. */
	private static final Duration KEPT = Duration.ofDays(1);

	private static final Set<Kind> EVENTS = Set.of(Kind.ROLLED_BACK, Kind.CONTAINER_LOST, Kind.ADDRESS_CHANGED);

	private static final int MOST_NAMES = 10;

	private final NodeName self;

	private final HazelcastInstance hazelcast;

	private final MirroredMap<HostNotice> shared;

	private final Clock clock;

	private final Map<Kind, Own> own = new ConcurrentHashMap<>();

	HostNotices(NodeName self, HazelcastInstance hazelcast, Clock clock) {
		this.self = self;
		this.hazelcast = hazelcast;
		this.shared = new MirroredMap<>(hazelcast, "host-notices");
		this.clock = clock;
	}

	/**
	 * Formats names for a notice: the first ones in alphabetical order, and the number of
	 * the others.
	 */
	public static String list(Collection<String> names) {
		return names.stream().sorted().limit(MOST_NAMES).collect(Collectors.joining(", "))
				+ ((names.size() > MOST_NAMES) ? " and " + (names.size() - MOST_NAMES) + " more" : "");
	}

	/**
	 * Sets the notice of a kind, and logs it if it is new. The other nodes have it within
	 * a second.
	 */
	public void set(Kind kind, String what, String fix) {
		Own before = this.own.get(kind);
		if (before == null || !before.what().equals(what)) {
			logger.atLevel((kind == Kind.NOT_SERVING) ? Level.ERROR : Level.WARN).log("{}: {}", what, fix);
			boolean goesOn = before != null && !EVENTS.contains(kind);
			this.own.put(kind, new Own((before != null && goesOn) ? before.since() : this.clock.instant(), what, fix));
		}
	}

	public void clear(Kind kind) {
		this.own.remove(kind);
	}

	public boolean has(Kind kind) {
		return this.own.containsKey(kind);
	}

	/**
	 * Returns the notices of all members, without those of kinds that this version does
	 * not know. This node's own do not wait for the shared map, which can hang.
	 */
	public List<HostNotice> all() {
		if (this.own.isEmpty() && this.shared.all().isEmpty()) {
			return List.of();
		}
		Members members = Members.of(this.hazelcast);
		Stream<HostNotice> others = this.shared.values()
			.stream()
			.filter((notice) -> notice.kind() != Kind.OTHER && members.nameOf(notice.member()) != null
					&& !notice.member().equals(members.self().getUuid()));
		return Stream.concat(ownOf(members.self()), others).toList();
	}

	private Stream<HostNotice> ownOf(Member member) {
		return this.own.entrySet()
			.stream()
			.map((one) -> new HostNotice(one.getKey(), this.self, member.getUuid(), member.getAddress().getHost(),
					one.getValue().since(), one.getValue().what(), one.getValue().fix()));
	}

	/**
	 * Returns the current members, in which those that do not serve are marked as
	 * refused.
	 */
	public Members members() {
		return Members.of(this.hazelcast)
			.withRefused(this.shared.values()
				.stream()
				.filter((notice) -> notice.kind() == Kind.NOT_SERVING)
				.map(HostNotice::member)
				.collect(Collectors.<UUID>toSet()));
	}

	MirroredMap<HostNotice> mirror() {
		return this.shared;
	}

	/** Shares this node's notices. The first member removes those of former members. */
	void publish() {
		Instant oldest = this.clock.instant().minus(KEPT);
		this.own.entrySet().removeIf((one) -> EVENTS.contains(one.getKey()) && one.getValue().since().isBefore(oldest));
		if (this.own.isEmpty() && this.shared.all().isEmpty()) {
			return;
		}
		Members members = Members.of(this.hazelcast);
		Member member = members.self();
		Map<String, HostNotice> actual = ownOf(member).collect(Collectors.toMap(HostNotice::key, (notice) -> notice));
		this.shared.replace(actual,
				this.shared.all()
					.entrySet()
					.stream()
					.filter((entry) -> entry.getValue().member().equals(member.getUuid())
							|| (members.isFirst() && members.nameOf(entry.getValue().member()) == null))
					.map(Map.Entry::getKey)
					.toList());
	}

	private record Own(Instant since, String what, String fix) {
	}

}
