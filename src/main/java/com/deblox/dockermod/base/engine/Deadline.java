package com.deblox.dockermod.base.engine;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The time by which a request must be answered. It is passed on with the request: between
 * processes as the remaining time, since their clocks differ.
 * <p>
 * {@link DeadlineWatch} ends calls whose deadline has passed.
 * {@code routing.OperationDeadlines} knows how much time each operation gets.
 */
public final class Deadline {

	private static final Duration LONGEST = Duration.ofDays(1);

	/** No operation with a time limit of its own takes so long. */
	private static final Duration PATIENT = Duration.ofMinutes(10);

	/** A value of {@link System#nanoTime()}. */
	private volatile long at;

	private final @Nullable Duration idleTimeout;

	private final boolean isSkippable;

	private Deadline(long at, @Nullable Duration idleTimeout, boolean isSkippable) {
		this.isSkippable = isSkippable;
		this.at = at;
		this.idleTimeout = idleTimeout;
	}

	/**
	 * Creates a deadline for the whole response, counted from now.
	 */
	public static Deadline in(Duration duration) {
		return of(duration, null);
	}

	/**
	 * Creates a deadline for an answer that may take as long as it makes progress, as a
	 * pull does: at most a day.
	 * @param idleTimeout the longest time without a byte
	 */
	public static Deadline whileActive(Duration idleTimeout) {
		return of(LONGEST, idleTimeout);
	}

	/**
	 * Creates a deadline for an answer that may take as long as the client waits for it:
	 * at most a day.
	 */
	public static Deadline untilCallerLeaves() {
		return in(LONGEST);
	}

	/**
	 * Expires the deadline, because the client has disconnected. A read ends at once, and
	 * a change is finished without the client.
	 */
	public void callerLeft() {
		this.at = System.nanoTime();
	}

	/**
	 * Whether the client waits as long as the daemon works, as clients of Docker's API
	 * do, instead of for a limited time.
	 */
	public boolean isPatient() {
		return this.idleTimeout == null && remaining().compareTo(PATIENT) > 0;
	}

	/**
	 * Creates a deadline from the values that another process sent.
	 * @param remaining the remaining time
	 * @param idleTimeout the longest time without a byte, or {@code null} for no such
	 * limit
	 */
	public static Deadline of(Duration remaining, @Nullable Duration idleTimeout) {
		return new Deadline(System.nanoTime() + remaining.toNanos(), idleTimeout, false);
	}

	/**
	 * Creates the same deadline for a request that only helps to choose a node. This node
	 * does not send it to a daemon that is known to hang.
	 */
	public Deadline skippable() {
		return new Deadline(this.at, this.idleTimeout, true);
	}

	/** Creates a later deadline of the same kind. */
	public Deadline plus(Duration time) {
		return new Deadline(this.at + time.toNanos(), this.idleTimeout, this.isSkippable);
	}

	public boolean isSkippable() {
		return this.isSkippable;
	}

	public Duration remaining() {
		return Duration.ofNanos(Math.max(0, this.at - System.nanoTime()));
	}

	/** Returns the remaining time, but no more than a limit. */
	public Duration remaining(Duration most) {
		Duration left = remaining();
		return (left.compareTo(most) < 0) ? left : most;
	}

	public @Nullable Duration idleTimeout() {
		return this.idleTimeout;
	}

	public boolean isExpired() {
		return isExpiredFor(Duration.ZERO);
	}

	boolean isExpiredFor(Duration time) {
		return this.at + time.toNanos() - System.nanoTime() <= 0;
	}

	@Override
	public String toString() {
		return remaining().toMillis() + "ms";
	}

}
