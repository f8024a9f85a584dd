package com.deblox.dockermod.core.index;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The time that a daemon needs to list all its containers. With the containerd store,
 * that is about 2 ms for each one, and it takes a core meanwhile. Thread-safe.
 */
final class ListTimes {

	/** The pause after a list is so many times as long as the list. */
	private static final int SPACING = 50;

	/** The alert DockerModIndexStale fires after three minutes without a list. */
	private static final Duration MAX_PAUSE = Duration.ofMinutes(2);

	/** A daemon that needs longer for a container has waited for something else. */
	private static final long MAX_MILLIS_FOR_ONE = 20;

	/** Each other value costs a message to all nodes. */
	private static final long STEP_MILLIS = 250;

	private final long[] millis = new long[3];

	private int next;

	private volatile Duration usual = Duration.ZERO;

	synchronized void add(Duration time, int containers) {
		this.millis[this.next] = time.toMillis();
		this.next = (this.next + 1) % this.millis.length;
		long median = Math.clamp(Arrays.stream(this.millis).sorted().toArray()[1], 0, containers * MAX_MILLIS_FOR_ONE);
		this.usual = Duration.ofMillis(median - median % STEP_MILLIS);
	}

	/** Returns the median of the last lists, so one list during a hang does not count. */
	Duration usual() {
		return this.usual;
	}

	/** Returns the shortest time between two scheduled lists. */
	Duration pause() {
		return Collections.min(List.of(this.usual.multipliedBy(SPACING), MAX_PAUSE));
	}

}
