package com.deblox.dockermod.server.web;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;

/**
 * A stream whose bytes other threads add in pieces. Its one reader blocks until there is
 * a piece. Subclasses set the limit for waiting pieces, and the end.
 */
public abstract class ChunkStream extends ProducedStream {

	/** Guards all fields, also those of subclasses. */
	protected final ReentrantLock lock = new ReentrantLock();

	/** Signals each change of the waiting pieces, and the end. */
	protected final Condition changed = this.lock.newCondition();

	protected final Deque<byte[]> waiting = new ArrayDeque<>();

	/**
	 * Removes the next piece, or waits for it. The caller holds the lock.
	 * @return the piece, not empty, or {@code null} at the end
	 * @throws IOException if the stream was aborted or closed
	 */
	protected abstract byte @Nullable [] take() throws IOException, InterruptedException;

	@Override
	protected final byte @Nullable [] next() throws IOException {
		this.lock.lock();
		try {
			return take();
		}
		catch (InterruptedException ex) {
			throw interrupted(ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	protected static IOException interrupted(InterruptedException ex) {
		Thread.currentThread().interrupt();
		return new IOException("Interrupted", ex);
	}

}
