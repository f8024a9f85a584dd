package com.deblox.dockermod.base.tasks;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time for which a change waits for others, so that they are handled as one batch. It
 * is zero while changes are rare, and grows to a fifth of a second while they come faster
 * than ten a second. Thread-safe.
 */
public final class BatchDelay {

	/** Changes that are this far apart never wait. */
	private static final long SPACING = Duration.ofMillis(100).toNanos();

	/** Twenty changes pass at once, which is enough for the start of a small project. */
	private static final long ALLOWANCE = 20 * SPACING;

	/**
	 * The tracker and the sender of a shard each wait this long, and the index counts a
	 * container as settled after more than a second.
	 */
	private static final long LONGEST = Duration.ofMillis(200).toNanos();

	private final LongSupplier nanoTime;

	/** The time at which the last change would come if they all kept the spacing. */
	private long backlogEnd;

	public BatchDelay(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.backlogEnd = nanoTime.getAsLong();
	}

	/** Counts changes that happen now. */
	public synchronized void count(int changes) {
		long now = this.nanoTime.getAsLong();
		this.backlogEnd = now + Math.min(Math.max(this.backlogEnd - now, 0) + changes * SPACING, 2 * ALLOWANCE);
	}

	public synchronized Duration current() {
		long excess = this.backlogEnd - this.nanoTime.getAsLong() - ALLOWANCE;
		return Duration.ofNanos(Math.max(excess, 0) / (ALLOWANCE / LONGEST));
	}

}
