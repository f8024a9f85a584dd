package com.deblox.dockermod.base.bytes;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The body of a streamed request, which knows whether it was read completely.
 */
public final class UploadStream extends BulkStream.Filter {

	private final CountDownLatch finished = new CountDownLatch(1);

	private volatile boolean ended;

	public UploadStream(InputStream body) {
		super(body);
	}

	public boolean isEnded() {
		return this.ended;
	}

	/**
	 * Waits until the body was read completely, or reading it failed.
	 * @param longest the longest time to wait: if the engine answers early, nobody reads
	 * the rest
	 */
	public void awaitEnd(Duration longest) {
		try {
			this.finished.await(longest.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		int read = -1;
		try {
			read = super.read(bytes, offset, length);
			this.ended = read < 0;
			return read;
		}
		finally {
			if (read < 0) {
				this.finished.countDown();
			}
		}
	}

}
