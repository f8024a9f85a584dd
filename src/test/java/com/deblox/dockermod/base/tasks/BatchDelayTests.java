package com.deblox.dockermod.base.tasks;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BatchDelayTests {

	private final AtomicLong now = new AtomicLong(-5);

	private final BatchDelay delay = new BatchDelay(this.now::get);

	@Test
	void currentWhenChangesAreRareIsZero() {
		changes(1000, Duration.ofMillis(100));
		assertThat(this.delay.current()).isZero();
	}

	@Test
	void currentAfterAShortBurstIsZero() {
		changes(20, Duration.ZERO);
		assertThat(this.delay.current()).isZero();
	}

	@Test
	void currentWhileChangesComeFastGrowsToItsLimit() {
		changes(25, Duration.ZERO);
		assertThat(this.delay.current()).hasMillis(50);
		changes(1000, Duration.ofMillis(30));
		assertThat(this.delay.current()).hasMillis(200);
	}

	@Test
	void currentTwoSecondsAfterAnyBurstIsZero() {
		this.delay.count(100_000);
		this.now.addAndGet(Duration.ofSeconds(2).toNanos());
		assertThat(this.delay.current()).isZero();
	}

	private void changes(int count, Duration spacing) {
		for (int i = 0; i < count; i++) {
			this.now.addAndGet(spacing.toNanos());
			this.delay.count(1);
		}
	}

}
