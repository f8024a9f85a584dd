package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import com.deblox.dockermod.base.tasks.BatchDelay;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SendThrottleTests {

	private final AtomicLong now = new AtomicLong(-5);

	private final BatchDelay delay = new BatchDelay(this.now::get);

	@ParameterizedTest
	@CsvSource({ "2, 10", "12, 360", "1000, 750" })
	void nanosLeftAfterFourMessagesIsAPauseThatGrowsWithTheCluster(int peers, long millis) {
		SendThrottle throttle = new SendThrottle(() -> peers, this.delay, this.now::get);
		for (int quietTime = 0; quietTime < 2; quietTime++) {
			for (int i = 0; i < 4; i++) {
				assertThat(throttle.nanosLeft()).isZero();
				throttle.sent();
			}
			assertThat(Duration.ofNanos(throttle.nanosLeft())).hasMillis(millis);
			this.now.addAndGet(Duration.ofHours(1).toNanos());
		}
	}

	@Test
	void sentBeforeItsTimeLeavesNoDebt() {
		SendThrottle throttle = new SendThrottle(() -> 10, this.delay, this.now::get);
		for (int i = 0; i < 100; i++) {
			throttle.sent();
		}
		assertThat(Duration.ofNanos(throttle.nanosLeft())).hasMillis(250);
	}

	@ParameterizedTest
	@CsvSource({ "2, 200", "12, 360" })
	void nanosLeftWhileChangesComeFastIsTheLongerOfBothPauses(int peers, long millis) {
		SendThrottle throttle = new SendThrottle(() -> peers, this.delay, this.now::get);
		for (int i = 0; i < 100; i++) {
			throttle.changed();
			throttle.sent();
		}
		assertThat(Duration.ofNanos(throttle.nanosLeft())).hasMillis(millis);
	}

}
