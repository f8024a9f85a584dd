package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/**
 * Tests when a long response times out.
 */
class DeadlineStreamTests {

	private static final NodeName NODE = new NodeName("node1");

	private final AtomicInteger released = new AtomicInteger();

	private final Scheduler scheduler = new Scheduler();

	private volatile boolean hangs;

	@AfterEach
	void stop() {
		this.scheduler.shutdownNow();
	}

	@Test
	void readPassesOnWhatComes() throws IOException {
		try (DeadlineStream stream = stream(new ByteArrayInputStream(new byte[] { (byte) 200, 2, 3 }),
				Deadline.in(Duration.ofMinutes(1)))) {
			assertThat(stream.read()).isEqualTo(200);
			assertThat(stream.readAllBytes()).containsExactly(2, 3);
			assertThat(stream.read()).isEqualTo(-1);
		}
		assertThat(this.released).hasPositiveValue();
		assertThat(this.scheduler.getQueue()).as("nothing is watched any more").isEmpty();
	}

	@Test
	void firstLookIsNeverBeforeTheDeadline() {
		for (int i = 0; i < 200; i++) {
			Deadline deadline = Deadline.in(Duration.ofMinutes(1));
			stream(InputStream.nullInputStream(), deadline).end();
			assertThat(this.scheduler.delay).as("a look that comes early is followed by one at twice the time")
				.isGreaterThanOrEqualTo(deadline.remaining());
		}
	}

	@Test
	void readWhenTimeIsOverSaysSo() {
		DeadlineStream stream = stream(new BrokenOnceReleased(), Deadline.in(Duration.ofMillis(50)));
		await().until(() -> this.released.get() > 0);
		assertThatExceptionOfType(EngineException.class).isThrownBy(stream::read)
			.withMessageContaining("node1")
			.withMessageContaining(Requests.ORIGIN.id().value());
	}

	@Test
	void readWhenSilentForTooLongSaysSo() {
		DeadlineStream stream = stream(new BrokenOnceReleased(), Deadline.whileActive(Duration.ofMillis(50)));
		await().until(() -> this.released.get() > 0);
		assertThatExceptionOfType(EngineException.class).isThrownBy(stream::read).withMessageContaining("50 ms");
	}

	@Slow
	@Test
	void readWithoutATimeLimitWhenDaemonHangsEnds() {
		DeadlineStream stream = stream(new BrokenOnceReleased(), Deadline.untilCallerLeaves());
		this.hangs = true;
		await().until(() -> this.released.get() > 0);
		assertThatExceptionOfType(EngineException.class).isThrownBy(stream::read)
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.ENGINE_BROKE_OFF);
	}

	@Test
	void readWhenBrokenOffInTimeKeepsTheFailure() {
		this.released.set(1);
		DeadlineStream stream = stream(new BrokenOnceReleased(), Deadline.in(Duration.ofMinutes(1)));
		assertThatIOException().isThrownBy(stream::read).withMessage("closed");
	}

	private DeadlineStream stream(InputStream body, Deadline deadline) {
		EngineRequest request = Requests.get("info").withDeadline(deadline);
		return new DeadlineStream(body, NODE, request, this.released::incrementAndGet, this.scheduler,
				() -> this.hangs);
	}

	private final class BrokenOnceReleased extends InputStream {

		@Override
		public int read() throws IOException {
			if (DeadlineStreamTests.this.released.get() > 0) {
				throw new IOException("closed");
			}
			return 1;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			bytes[offset] = (byte) read();
			return 1;
		}

	}

	/** Records the delay of the first check. */
	private static final class Scheduler extends ScheduledThreadPoolExecutor {

		private Duration delay = Duration.ZERO;

		private Scheduler() {
			super(1);
			setRemoveOnCancelPolicy(true);
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable command, long first, long delay, TimeUnit unit) {
			this.delay = Duration.of(first, unit.toChronoUnit());
			return super.scheduleWithFixedDelay(command, first, delay, unit);
		}

	}

}
