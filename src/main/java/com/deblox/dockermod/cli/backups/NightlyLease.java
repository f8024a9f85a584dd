package com.deblox.dockermod.cli.backups;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Lets only one nightly run, or one restore of the cluster, work at a time. The work
 * calls {@link #confirm()} before each step. A step that has begun goes on, under the
 * locks of restic and the holds of the nodes.
 */
final class NightlyLease {

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	/** The nodes end a lease this long after its last renewal. */
	private static final Duration TERM = Duration.ofMinutes(1);

	private static final Duration MAX_WAIT = Duration.ofHours(12);

	private final String holder = UUID.randomUUID().toString();

	private final NightlyClient client;

	private final LinePrinter err;

	private final Clock clock;

	private volatile Instant renewed = Instant.EPOCH;

	private volatile boolean isTaken;

	NightlyLease(NightlyClient client, Clock clock, LinePrinter err) {
		this.clock = clock;
		this.client = client;
		this.err = err;
	}

	/**
	 * Waits until no other run is under way, and keeps the next one waiting during the
	 * work.
	 */
	int holdDuring(IntSupplier work) {
		return holdDuring(MAX_WAIT, work);
	}

	int holdDuring(Duration maxWait, IntSupplier work) {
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
		for (boolean isFirst = true; !this.client.acquireLease(this.holder); isFirst = false) {
			if (deadline.isExpired()) {
				throw new CommandException(ExitStatus.FAILED, "Another backup of the cluster has not ended within "
						+ ((maxWait.toHours() > 1) ? maxWait.toHours() + " hours" : maxWait.toMinutes() + " minutes")
						+ ": end it on its host");
			}
			if (isFirst) {
				this.err.printNow("Waiting for another backup or restore of the cluster …");
			}
			LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
		}
	}

	/** Fails unless the work still has the lease. */
	void confirm() {
		renew();
		if (this.isTaken || !this.clock.instant().isBefore(this.renewed.plus(TERM))) {
			throw new CommandException(ExitStatus.PARTIAL,
					"This run has ended early, because it lost contact with the cluster, and another backup or restore may have taken over: check the node with 'dockermod doctor', and repeat the command");
		}
	}

	private void renew() {
		Instant asked = this.clock.instant();
		try {
			if (!this.isTaken && this.client.renewLease(this.holder)) {
				this.renewed = asked;
			}
			else {
				this.isTaken = true;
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
