package com.deblox.dockermod.features.schedules;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Limits the starts of jobs, because each one runs compose. An owner's jobs start one
 * after the other, but a slow start, as with the copy of an image, lets the others pass.
 * Thread-safe.
 */
final class StartTurns {

	private static final Duration SLOW = Duration.ofSeconds(10);

	private static final int AT_ONCE = 4;

	/** These two also count the slow starts. */
	private static final int MOST_OF_OWNER = 8;

	private static final int MOST = 24;

	private final Map<Job.Key, Instant> begun = new HashMap<>();

	synchronized boolean has(Job.Key job) {
		return this.begun.containsKey(job);
	}

	/** Returns whether the job may start now. Users cannot hold up the administrators. */
	synchronized boolean take(Job.Key job, Instant now) {
		Predicate<Job.Key> isOfOwner = (other) -> other.project().owner().equals(job.project().owner());
		List<Job.Key> recent = this.begun.entrySet()
			.stream()
			.filter((one) -> Duration.between(one.getValue(), now).abs().compareTo(SLOW) < 0)
			.map(Map.Entry::getKey)
			.toList();
		return recent.stream().noneMatch(isOfOwner)
				&& this.begun.keySet().stream().filter(isOfOwner).count() < MOST_OF_OWNER
				&& (job.project().owner().isEmpty() || (recent.size() < AT_ONCE && this.begun.size() < MOST))
				&& this.begun.putIfAbsent(job, now) == null;
	}

	synchronized void release(Job.Key job) {
		this.begun.remove(job);
	}

}
