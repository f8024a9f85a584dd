package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

import com.deblox.dockermod.base.tasks.BatchDelay;

/**
 * Limits how often a node sends to all of its peers, so that a burst is sent in batches.
 * The first few messages after a quiet time go at once. The pause between the others
 * grows with the cluster, and while changes come fast. Not thread-safe.
 */
public final class SendThrottle {

	/**
	 * The pause is this time, times the square of the number of peers. So all nodes
	 * together send about 400 messages a second if each has a burst, until the longest
	 * pause is reached.
	 */
	private static final long PAUSE_UNIT = Duration.ofMillis(5).toNanos() / 2;

	/** The index counts a container as settled after more than a second. */
	private static final long LONGEST_PAUSE = Duration.ofMillis(750).toNanos();

	/** Enough for the create and the start of a container. */
	private static final int AT_ONCE = 4;

	private final IntSupplier peers;

	private final BatchDelay delay;

	private final LongSupplier nanoTime;

	private long next;

	/**
	 * Creates a throttle.
	 * @param delay counts the changes that the messages carry
	 */
	public SendThrottle(IntSupplier peers, BatchDelay delay) {
		this(peers, delay, System::nanoTime);
	}

	SendThrottle(IntSupplier peers, BatchDelay delay, LongSupplier nanoTime) {
		this.peers = peers;
		this.delay = delay;
		this.nanoTime = nanoTime;
		this.next = nanoTime.getAsLong() - AT_ONCE * LONGEST_PAUSE;
	}

	/** Counts a change that a message will carry. */
	public void changed() {
		this.delay.count(1);
	}

	/** Returns the nanoseconds until the next message may be sent, or 0. */
	public long nanosLeft() {
		return Math.max(this.next - this.nanoTime.getAsLong(), 0);
	}

	/** Counts a message. One that was sent early does not lengthen later pauses. */
	public void sent() {
		long peers = this.peers.getAsInt();
		long pause = Math.min(peers * peers * PAUSE_UNIT, LONGEST_PAUSE);
		long now = this.nanoTime.getAsLong();
		long left = Math.clamp(this.next - now, -(AT_ONCE - 1) * pause, 0) + pause;
		long batching = this.delay.current().toNanos();
		this.next = now + ((batching > 0) ? Math.max(left, batching) : left);
	}

}
