package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;

/**
 * The body of a long answer. It ends with the deadline of the request, after its idle
 * timeout, or when the daemon hangs. Ending it from another thread wakes its reader.
 */
final class DeadlineStream extends BulkStream.Filter {

	/** How often a call without a time limit is checked. */
	private static final Duration PATIENT_CHECKS = Duration.ofSeconds(1);

	private final NodeName node;

	private final EngineRequest request;

	private final Runnable release;

	private final BooleanSupplier hanging;

	private final Duration time;

	private final ScheduledFuture<?> watch;

	private volatile long lastByte = System.nanoTime();

	private volatile boolean timedOut;

	DeadlineStream(InputStream body, NodeName node, EngineRequest request, Runnable release,
			ScheduledExecutorService scheduler, BooleanSupplier hanging) {
		super(body);
		this.node = node;
		this.request = request;
		this.release = release;
		this.hanging = hanging;
		Deadline deadline = request.deadline();
		Duration silence = deadline.idleTimeout();
		this.time = (silence != null) ? silence : deadline.remaining();
		long checks = (silence != null) ? Math.max(1, silence.toMillis() / 10) : millisBetweenChecks(deadline);
		this.watch = scheduler.scheduleWithFixedDelay(this::check, checks, checks, TimeUnit.MILLISECONDS);
	}

	/** Returns how often a timer must check whether a deadline has passed. */
	static long millisBetweenChecks(Deadline deadline) {
		// not before the deadline: the next check would come at twice the time
		return deadline.isPatient() ? PATIENT_CHECKS.toMillis() : deadline.remaining().toMillis() + 1;
	}

	private void check() {
		Duration silence = this.request.deadline().idleTimeout();
		boolean silent = silence != null && System.nanoTime() - this.lastByte > silence.toNanos();
		if (silent || this.request.deadline().isExpired() || this.hanging.getAsBoolean()) {
			this.timedOut = true;
			end();
		}
	}

	/** Releases the connection. */
	void end() {
		this.watch.cancel(false);
		this.release.run();
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		try {
			int read = super.read(bytes, offset, length);
			this.lastByte = System.nanoTime();
			return read;
		}
		catch (IOException ex) {
			if (this.hanging.getAsBoolean()) {
				throw EngineException.brokeOff(this.node, ex);
			}
			if (this.timedOut) {
				throw EngineException.timeout(this.node, this.time, this.request.id());
			}
			throw ex;
		}
	}

	/** Does not close the body, which would wait for the end of the answer. */
	@Override
	public void close() {
		end();
	}

}
