package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.engine.EngineResponse;
import org.jspecify.annotations.Nullable;

/**
 * The body of a streamed response whose node sends keep-alives. If the node stays silent
 * for too long, the stream closes the response, and the blocked reader gets an
 * {@link IOException}. For one reader.
 */
final class IdleTimeoutStream extends BulkStream.Filter {

	private final EngineResponse response;

	private final ScheduledFuture<?> check;

	/**
	 * When the current read began, by {@link System#nanoTime()}; {@code null} while the
	 * reader is busy with other work.
	 */
	private volatile @Nullable Long readingSince;

	IdleTimeoutStream(EngineResponse response, ScheduledExecutorService timer, Duration timeout) {
		super(response.body());
		this.response = response;
		long interval = Math.max(1, timeout.toMillis() / 10);
		this.check = timer.scheduleWithFixedDelay(() -> {
			Long since = this.readingSince;
			if (since != null && System.nanoTime() - since > timeout.toNanos()) {
				response.close();
			}
		}, interval, interval, TimeUnit.MILLISECONDS);
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		this.readingSince = System.nanoTime();
		try {
			return super.read(bytes, offset, length);
		}
		finally {
			this.readingSince = null;
		}
	}

	@Override
	public void close() {
		this.check.cancel(false);
		// closing the body would read it to its end
		this.response.close();
	}

}
