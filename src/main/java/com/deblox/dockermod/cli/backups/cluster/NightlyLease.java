package com.deblox.dockermod.cli.backups.cluster;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one nightly run, or one restore of the cluster, work at a time. The work
 * calls {@link #confirm()} before each step. A step that has begun goes on, under the
 * locks of restic and the holds of the nodes. A restore takes the lease from a backup.
 */
public final class NightlyLease {

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	/** The nodes end a lease this long after its last renewal. */
	private static final Duration TERM = Duration.ofMinutes(1);

	public static final Duration MAX_WAIT = Duration.ofHours(12);

	private final String kind;

	private final NightlyClient client;

	private final LinePrinter err;

	private final Clock clock;

	private volatile Instant renewed = Instant.EPOCH;

	private volatile String holder = "";

	private volatile @Nullable LeaseHolder takenBy;

	/** The kind is one of {@link LeaseHolder}. */
	public NightlyLease(String kind, NightlyClient client, Clock clock, LinePrinter err) {
		this.kind = kind;
		this.clock = clock;
		this.client = client;
		this.err = err;
	}

	/**
	 * Waits until no other run is under way, and keeps the next one waiting during the
	 * work.
	 */
	public int holdDuring(IntSupplier work) {
		return holdDuring(MAX_WAIT, work);
	}

	public int holdDuring(Duration maxWait, IntSupplier work) {
		acquire(maxWait);
		this.renewed = this.clock.instant();
		try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
			timer.scheduleWithFixedDelay(this::renew, RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
			return work.getAsInt();
		}
		finally {
			release();
		}
	}

	private void acquire(Duration maxWait) {
		Deadline deadline = Deadline.in(maxWait);
		String node = this.client.host();
		LeaseHolder last = null;
		while (true) {
			this.holder = LeaseHolder.of(this.kind, node, this.clock.instant()).text();
			LeaseHolder other = this.client.acquireLease(this.holder).orElse(null);
			if (other == null) {
				return;
			}
			if (deadline.isExpired()) {
				throw new CommandException(ExitStatus.FAILED, "This command has waited "
						+ ((maxWait.toHours() > 1) ? maxWait.toHours() + " hours" : maxWait.toMinutes() + " minutes")
						+ " for " + other.describe());
			}
			boolean goesFirst = this.kind.equals(LeaseHolder.RESTORE) && other.is(LeaseHolder.BACKUP);
			if (!other.equals(last)) {
				this.err.printNow(goesFirst
						? "A backup is under way. It pauses after its present step, until this command has ended."
						: "Waiting for " + other.describe() + ".");
			}
			if (goesFirst) {
				this.client.releaseLease(other.text());
			}
			if (!goesFirst || other.equals(last)) {
				LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
			}
			last = other;
		}
	}

	/** Fails unless the work still has the lease. */
	public void confirm() {
		renew();
		if (hasYielded()) {
			throw new CommandException(ExitStatus.PARTIAL,
					"This run has ended early, because a restore goes first: repeat the command");
		}
		if (this.takenBy != null || !this.clock.instant().isBefore(this.renewed.plus(TERM))) {
			throw new CommandException(ExitStatus.PARTIAL,
					"This run has ended early, because it lost contact with the cluster, and another backup or restore may have taken over: check the node with 'dockermod doctor', and repeat the command");
		}
	}

	/** Whether a restore has taken the lease from this backup. */
	public boolean hasYielded() {
		LeaseHolder other = this.takenBy;
		return other != null && other.is(LeaseHolder.RESTORE) && this.kind.equals(LeaseHolder.BACKUP);
	}

	private void renew() {
		Instant asked = this.clock.instant();
		try {
			if (this.takenBy == null) {
				this.client.renewLease(this.holder)
					.ifPresentOrElse((other) -> this.takenBy = other, () -> this.renewed = asked);
			}
		}
		catch (CommandException ex) {
			// the lease outlasts a restart of the node
		}
	}

	private void release() {
		try {
			this.client.releaseLease(this.holder);
		}
		catch (CommandException ex) {
			// the lease expires by itself
		}
	}

}
