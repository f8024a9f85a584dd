package com.deblox.dockermod.base.capacity;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link PermitPool}.
 */
class PermitPoolTests {

	private static final Caller ADA = user("ada");

	private static final Caller BOB = user("bob");

	private final PermitPool pool = new PermitPool(null, "Too many runs", 8, 2);

	@Test
	void acquireWhenPersonHasTheirShareRefusesThemAlsoForTheirGroupAndNobodyElse() {
		this.pool.acquire(ADA);
		this.pool.acquire(ADA.creatingFor("@dev"));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.pool.acquire(ADA.creatingFor("@dev")))
			.withMessage("Too many runs: one person may have 2 at once, so wait until one of yours has ended")
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
		this.pool.acquire(BOB);
		assertThat(this.pool.used()).isEqualTo(3);
	}

	@Test
	void acquireWhenUsersHaveAllTheirsLeavesTheReserveToAdministrators() {
		this.pool.acquire(ADA, 2, Duration.ZERO);
		this.pool.acquire(BOB, 2, Duration.ZERO);
		PermitPool.Permit permit = this.pool.acquire(user("eve"), 2, Duration.ZERO);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.pool.acquire(user("dan")))
			.withMessage("Too many runs: try again later");
		this.pool.acquire(Caller.TOKEN, 2, Duration.ZERO);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.pool.acquire(Caller.TOKEN))
			.withMessage("Too many runs: try again later");
		permit.close();
		this.pool.acquire(user("dan"), 2, Duration.ZERO);
		assertThat(this.pool.used()).isEqualTo(8);
	}

	@Test
	void acquireWhenPoolIsSmallLowersTheShare() {
		PermitPool small = new PermitPool(null, "Too many runs", 4, 200);
		small.acquire(ADA);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> small.acquire(ADA));
		small.acquire(BOB);
		assertThat(small.used()).isEqualTo(2);
	}

	@Test
	void acquireWhenPersonWaitsForTheirShareHoldsUpNobodyElse() throws Exception {
		PermitPool.Permit permit = this.pool.acquire(ADA, 2, Duration.ZERO);
		FutureTask<PermitPool.Permit> next = new FutureTask<>(() -> this.pool.acquire(ADA, Duration.ofMinutes(1)));
		Thread thread = Thread.ofVirtual().start(next);
		await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		this.pool.acquire(BOB).close();
		assertThat(next).isNotDone();
		permit.close();
		next.get(1, TimeUnit.MINUTES);
		assertThat(this.pool.used()).isOne();
	}

	@Test
	void closeWhenCalledTwiceReleasesOnce() {
		this.pool.acquire(BOB);
		PermitPool.Permit permit = this.pool.acquire(ADA);
		permit.close();
		permit.close();
		assertThat(this.pool.used()).isOne();
	}

	private static Caller user(String name) {
		return new Caller(name, Caller.Role.USER, Set.of("dev"));
	}

}
