package com.deblox.dockermod.cluster.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link PeerCallLimit} with a peer whose daemon hangs.
 */
class PeerCallLimitTests {

	private static final EngineRequest PULL = Requests.post("images", "create")
		.withDeadline(Deadline.whileActive(Duration.ofSeconds(60)));

	private static final EngineRequest INFO = Requests.get("info");

	private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();

	private final CountDownLatch hold = new CountDownLatch(1);

	private TestNode a;

	private TestNode b;

	@BeforeEach
	void start() {
		this.a = TestNode.start("a", null);
		this.b = TestNode.start("b", this.a);
	}

	@AfterEach
	void stop() {
		this.hold.countDown();
		this.callers.shutdownNow();
		this.b.close();
		this.a.close();
	}

	@Test
	void acquireWhenLimitIsReachedThrowsBusy() throws Exception {
		hang();
		List<Future<Integer>> quick = call(INFO, PeerExecutor.QUICK.callsPerNode());
		EngineException busy = PeerCallsTests.failure(this.a, "b", Requests.within(INFO, 20));
		assertThat(busy.errorCode()).isEqualTo(ErrorCode.BUSY);
		assertThat(busy).hasMessageContaining("waiting for b");
		assertThat(this.b.engine.asked).as("the refused request was never sent")
			.hasSize(PeerExecutor.QUICK.callsPerNode());
		List<Future<Integer>> pulls = call(PULL, 1);
		this.hold.countDown();
		for (Future<Integer> pending : quick) {
			assertThat(pending.get()).isEqualTo(200);
		}
		assertThat(pulls.getFirst().get()).isEqualTo(200);
		assertThat(this.a.engineOf("b").execute(INFO).status()).as("permits are given back").isEqualTo(200);
	}

	@Slow
	@Test
	void acquireWhenPullsReachTheirLimitAllowsQuickRequests() {
		hang();
		call(PULL, PeerExecutor.LONG.callsPerNode());
		this.b.engine.answers(200, "{}");
		assertThat(this.a.engineOf("b").execute(INFO).status()).isEqualTo(200);
	}

	@Test
	void executorSeparatesPullsAndWaitsFromPatientCallersAndFromQuickRequests() {
		EngineRequest wait = Requests.post("containers", "web", "wait");
		assertThat(PeerExecutor.of(PULL)).isEqualTo(PeerExecutor.LONG);
		assertThat(PeerExecutor.of(wait.withDeadline(Deadline.untilCallerLeaves()))).isEqualTo(PeerExecutor.LONG);
		assertThat(PeerExecutor.of(INFO.withDeadline(Deadline.untilCallerLeaves()))).isEqualTo(PeerExecutor.PATIENT);
		assertThat(PeerExecutor.of(INFO)).isEqualTo(PeerExecutor.QUICK);
	}

	@Slow
	@Test
	void acquireWhenPatientCallersReachTheirLimitLetsFurtherOnesWait() throws Exception {
		hang();
		EngineRequest patient = INFO.withDeadline(Deadline.untilCallerLeaves());
		List<Future<Integer>> waiting = call(patient, PeerExecutor.PATIENT.callsPerNode());
		waiting.add(this.callers.submit(() -> this.a.engineOf("b").execute(patient).status()));
		List<Future<Integer>> pulls = call(PULL, 1);
		this.hold.countDown();
		for (Future<Integer> pending : waiting) {
			assertThat(pending.get()).isEqualTo(200);
		}
		assertThat(pulls.getFirst().get()).isEqualTo(200);
	}

	private void hang() {
		this.b.engine.answers((request) -> {
			try {
				this.hold.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			return this.b.engine.answer(200, "{}");
		});
	}

	/** Starts the calls one by one, because the peer's queue is short. */
	private List<Future<Integer>> call(EngineRequest request, int times) {
		int before = this.b.engine.asked.size();
		List<Future<Integer>> pending = new ArrayList<>();
		for (int i = 0; i < times; i++) {
			pending.add(this.callers.submit(() -> this.a.engineOf("b").execute(request).status()));
			int asked = before + i + 1;
			await().pollInterval(Duration.ofMillis(1)).until(() -> this.b.engine.asked.size() == asked);
		}
		return pending;
	}

}
