package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumes the moves that a crash has interrupted, each time the daemon comes up.
 * Thread-safe.
 */
final class MoveRecovery implements DaemonListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(MoveRecovery.class);

	private static final Duration RETRY = Duration.ofSeconds(5);

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

	private final Runnable resumeMoves;

	private final BackgroundTask task = BackgroundTask.of("move-recovery", this::resume)
		.retryAfter(RETRY)
		.onFailure((ex) -> logger.debug("This node cannot read the journals of moves yet: {}", ex.toString()))
		.startIdle();

	private final CountDownLatch resumed = new CountDownLatch(1);

	private volatile Deadline resuming = Deadline.in(Duration.ZERO);

	MoveRecovery(Runnable resumeMoves) {
		this.resumeMoves = resumeMoves;
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.resuming = Deadline.in(LONGEST_WAIT);
		this.task.wake();
	}

	private void resume() {
		this.resumeMoves.run();
		this.resumed.countDown();
	}

	/** Waits a few seconds at most until this process has read the journals once. */
	boolean awaitResumed() {
		try {
			return this.resumed.await(this.resuming.remaining().toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
