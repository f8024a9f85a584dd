package com.deblox.dockermod.core.provisioning;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Timeout(60)
class CreateLimitTests {

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	private final CreateLimit limit = new CreateLimit();

	@Test
	void acquireWhenLimitIsReachedWaitsForAClosedPermit() {
		List<PermitPool.Permit> taken = new ArrayList<>();
		for (int i = 0; i < CreateLimit.AT_ONCE; i++) {
			taken.add(this.limit.acquire(A, Caller.TOKEN));
		}
		this.limit.acquire(B, Caller.TOKEN).close();
		Thread next = Thread.startVirtualThread(() -> this.limit.acquire(A, Caller.TOKEN));
		await().until(() -> next.getState() == Thread.State.TIMED_WAITING);
		taken.getFirst().close();
		await().until(() -> !next.isAlive());
		taken.getFirst().close();
		Thread last = Thread.startVirtualThread(() -> this.limit.acquire(A, Caller.TOKEN));
		await().until(() -> last.getState() == Thread.State.TIMED_WAITING);
		taken.getLast().close();
		await().until(() -> !last.isAlive());
		assertThat(taken).hasSize(CreateLimit.AT_ONCE);
	}

}
