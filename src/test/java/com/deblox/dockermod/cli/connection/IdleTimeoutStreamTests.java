package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

@Timeout(30)
class IdleTimeoutStreamTests {

	private final ScheduledThreadPoolExecutor watch = new ScheduledThreadPoolExecutor(1);

	private final CountDownLatch closed = new CountDownLatch(1);

	@AfterEach
	void stop() {
		this.watch.shutdownNow();
	}

	/** A response that sends two bytes, and then blocks until it is closed. */
	private EngineResponse answer() {
		InputStream body = new InputStream() {

			private int said;

			@Override
			public int read() throws IOException {
				if (this.said < 2) {
					return "hi".getBytes(StandardCharsets.US_ASCII)[this.said++];
				}
				IdleTimeoutStreamTests.await(IdleTimeoutStreamTests.this.closed);
				throw new IOException("Socket closed");
			}

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				bytes[offset] = (byte) read();
				return 1;
			}

		};
		return new EngineResponse(new NodeName("node1"), 200, Map.of(), body, this.closed::countDown);
	}

	@Test
	void readWhenNodeIsSilentThrowsException() {
		try (IdleTimeoutStream alive = new IdleTimeoutStream(answer(), this.watch, Duration.ofMillis(50))) {
			assertThat(new byte[] { (byte) read(alive), (byte) read(alive) })
				.isEqualTo("hi".getBytes(StandardCharsets.US_ASCII));
			assertThatIOException().isThrownBy(alive::read).withMessage("Socket closed");
		}
	}

	private static int read(InputStream in) {
		try {
			return in.read();
		}
		catch (IOException ex) {
			throw new java.io.UncheckedIOException(ex);
		}
	}

	@Test
	void readWhenReaderIsBusyKeepsResponseOpen() {
		CountDownLatch read = new CountDownLatch(1);
		// the idle check runs only while nobody reads
		this.watch.execute(() -> await(read));
		try (IdleTimeoutStream alive = new IdleTimeoutStream(answer(), this.watch, Duration.ofNanos(1))) {
			assertThat(read(alive)).isEqualTo('h');
			read.countDown();
			Awaitility.await().until(() -> this.watch.getCompletedTaskCount() > 5);
			assertThat(this.closed.getCount()).isOne();
		}
		assertThat(this.closed.getCount()).isZero();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
