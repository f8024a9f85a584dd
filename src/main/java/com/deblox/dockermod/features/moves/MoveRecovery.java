package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.core.holds.Journals;
import com.deblox.dockermod.core.holds.ProjectChange;

/**
 * Finds the moves that a crash has interrupted, before anybody starts their old
 * containers. Thread-safe.
 */
final class MoveRecovery implements DaemonListener, Journals {

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

	private final LocalMoves moves;

	private final CountDownLatch resumed = new CountDownLatch(1);

	private volatile Deadline resuming = Deadline.in(Duration.ZERO);

	MoveRecovery(LocalMoves moves) {
		this.moves = moves;
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.resuming = Deadline.in(LONGEST_WAIT);

	}

	@Override
	public boolean covers(ProjectChange.Kind kind) {
		return kind == ProjectChange.Kind.MOVE;
	}

	@Override
	public List<Unfinished> read() {
		List<Unfinished> interrupted = this.moves.findInterrupted();
		this.resumed.countDown();
		return interrupted;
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

}
