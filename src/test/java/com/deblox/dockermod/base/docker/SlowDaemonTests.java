package com.deblox.dockermod.base.docker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that clients without a time limit wait for a slow daemon, until it counts as
 * down.
 */
class SlowDaemonTests {

	private static final EngineRequest READ = patient(Requests.get("containers", "web", "json"));

	private static final EngineRequest CHANGE = patient(Requests.post("containers", "web", "stop"));

	private static final EngineRequest STREAM = patient(Requests.get("containers", "web", "logs"))
		.withStreaming(StreamOptions.ANSWER);

	private static final Executor CALLERS = (call) -> Thread.ofVirtual().start(call);

	@TempDir
	Path folder;

	private final CountDownLatch hold = new CountDownLatch(1);

	private FakeDaemon daemon;

	private EngineOnFake host;

	private DaemonMonitor monitor;

	@BeforeEach
	void start() {
		this.daemon = FakeDaemon.onSocket(this.folder);
		this.host = new EngineOnFake(this.daemon, 2);
		this.monitor = this.host.monitor(Duration.ofMinutes(1));
	}

	@AfterEach
	void stop() {
		this.hold.countDown();
		this.monitor.close();
		this.host.close();
		this.daemon.close();
	}

	@Test
	void executeWhenDaemonIsSlowWaitsForItsAnswer() {
		watch(Duration.ofMinutes(1));
		hang();
		List<CompletableFuture<Integer>> calls = List.of(call(READ), call(CHANGE), call(STREAM), call(READ));
		await().until(() -> this.daemon.received.stream().anyMatch((request) -> request.path().endsWith("/logs")));
		assertThat(this.monitor.isUp()).isTrue();
		this.hold.countDown();
		assertThat(calls).as("more than the daemon may get at once").allMatch((call) -> call.join() == 200);
	}

	@Slow
	@Test
	void executeWhenDaemonHangsEndsAtOnceOnlyWhenItCountsAsDown() {
		watch(Duration.ofSeconds(1));
		hang();
		List<CompletableFuture<EngineException>> calls = List.of(failure(READ), failure(CHANGE), failure(STREAM));
		assertThat(calls.get(0).join().errorCode()).isEqualTo(ErrorCode.ENGINE_DOWN);
		assertThat(calls.get(0).join()).hasMessageContaining("node1 has answered nothing for 1 s");
		assertThat(calls.get(1).join().errorCode().mayHaveHappened()).isTrue();
		assertThat(calls.get(1).join()).hasMessageContaining("may still execute the request")
			.hasMessageContaining(CHANGE.id().value());
		assertThat(calls.get(2).join().errorCode()).isEqualTo(ErrorCode.ENGINE_DOWN);
		await().until(() -> !this.monitor.isUp());
		int received = this.daemon.received.size();
		assertThat(failure(READ).join().errorCode()).isEqualTo(ErrorCode.ENGINE_DOWN);
		assertThat(this.daemon.received).as("it gets only pings")
			.filteredOn((request) -> !request.path().equals("/_ping"))
			.hasSizeLessThanOrEqualTo(received);
		this.hold.countDown();
		await().until(this.monitor::isUp);
		assertThat(call(READ).join()).isEqualTo(200);
	}

	@Test
	void executeWhenCallerLeavesEndsTheRead() {
		watch(Duration.ofMinutes(1));
		hang();
		EngineRequest read = patient(READ);
		CompletableFuture<EngineException> call = failure(read);
		await().until(() -> this.daemon.received.stream().anyMatch((request) -> request.path().endsWith("/web/json")));
		read.deadline().callerLeft();
		assertThat(call.join().errorCode()).isEqualTo(ErrorCode.TIMEOUT);
	}

	private void watch(Duration patience) {
		this.monitor = this.host.monitor(patience);
		this.monitor.start();
		await().until(this.monitor::isUp);
	}

	private void hang() {
		this.daemon.answers((request, exchange) -> {
			this.hold.await();
			exchange.answer(200, "{}");
		});
	}

	private static EngineRequest patient(EngineRequest request) {
		return request.withDeadline(Deadline.untilCallerLeaves());
	}

	private CompletableFuture<Integer> call(EngineRequest request) {
		return run(() -> this.host.engine.execute(request).status());
	}

	private CompletableFuture<EngineException> failure(EngineRequest request) {
		return run(() -> this.host.failure(request));
	}

	private static <T> CompletableFuture<T> run(Supplier<T> call) {
		return CompletableFuture.supplyAsync(call, CALLERS);
	}

}
