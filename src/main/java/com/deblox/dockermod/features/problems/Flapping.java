package com.deblox.dockermod.features.problems;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.cluster.membership.MirroredMap;

/**
 * Knows which problems come and go, from the announcements that all nodes have made to
 * one receiver. Each announcement keeps a problem warm for some time, and those times add
 * up. Thread-safe.
 */
final class Flapping {

	/** A flapping problem has settled once it has not changed for so many seconds. */
	static final long SETTLED = 15 * 60;

	private static final long WARMTH = 20 * 60;

	/** Two announcements in quick succession reach this, and slower ones take longer. */
	private static final long HOT = 25 * 60;

	private static final long FLAPS = Long.MAX_VALUE;

	private final MirroredMap<Problem> told;

	/** By the key of a problem, the second until which it is warm, or {@link #FLAPS}. */
	private final MirroredMap<Long> warmUntil;

	Flapping(MirroredMap<Problem> told, MirroredMap<Long> warmUntil) {
		this.told = told;
		this.warmUntil = warmUntil;
	}

	/** Whether the receiver has heard that the problem flaps. */
	boolean isAnnounced(String key) {
		return Objects.equals(this.warmUntil.get(key), FLAPS) && this.told.get(key) != null;
	}

	/** Whether a problem that begins now has to be announced as flapping. */
	boolean begins(String key, long now) {
		return warmth(key, now) > HOT;
	}

	/** Notes a message that the receiver has got. */
	void note(ProblemChanges changes, long now) {
		Map<String, Long> warm = new HashMap<>();
		changes.flapping().forEach((key) -> warm.put(key, FLAPS));
		changes.begun()
			.stream()
			.map(Problem::key)
			.filter((key) -> !isAnnounced(key))
			.forEach((key) -> warm.putIfAbsent(key, now + warmth(key, now) + WARMTH));
		Set<String> settled = Problems.byKey(Stream.concat(changes.begun().stream(), changes.ended().stream()).toList())
			.keySet();
		this.warmUntil.replace(warm,
				this.warmUntil.all()
					.keySet()
					.stream()
					.filter((key) -> isAnnounced(key) ? settled.contains(key) : warmth(key, now) == 0)
					.toList());
	}

	void forget() {
		this.warmUntil.replace(Map.of(), this.warmUntil.all().keySet());
	}

	private long warmth(String key, long now) {
		Long until = this.warmUntil.get(key);
		return (until == null || until == FLAPS) ? 0 : Math.max(until - now, 0);
	}

}
