package com.deblox.dockermod.cli.backups;

import java.time.Duration;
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
 * Lets one nightly job, or one restore of the cluster, run at a time.
 */
final class NightlyLease {

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	private static final Duration MAX_WAIT = Duration.ofHours(12);

	private final String holder = UUID.randomUUID().toString();

	private final NightlyClient client;

	private final LinePrinter err;

	NightlyLease(NightlyClient client, LinePrinter err) {
		this.client = client;
		this.err = err;
	}

	/** Waits until no other job runs, and keeps the next one waiting during the work. */
	int holdDuring(IntSupplier work) {
		acquire();
		try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
			timer.scheduleWithFixedDelay(this::renew, RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
			return work.getAsInt();
		}
		finally {
			release();
		}
	}

	private void acquire() {
		Deadline deadline = Deadline.in(MAX_WAIT);
		for (boolean isFirst = true; !this.client.acquireLease(this.holder); isFirst = false) {
			if (deadline.isExpired()) {
				throw new CommandException(ExitStatus.FAILED, "Another backup of the cluster has not ended within "
						+ MAX_WAIT.toHours() + " hours: end it on its host");
			}
			if (isFirst) {
				this.err.printNow("Waiting for another backup or restore of the cluster …");
			}
			LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
		}
	}

	private void renew() {
		try {
			this.client.renewLease(this.holder);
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
