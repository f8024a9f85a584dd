package com.deblox.dockermod.base.shutdown;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

class RestartTests {

	@Test
	void requestWhenUnsupervisedRestartsOnAThreadThatKeepsTheProcessAlive() throws Exception {
		assumeThat(Restart.isSupervised()).isFalse();
		CompletableFuture<Thread> restarted = new CompletableFuture<>();
		Restart restart = new Restart();
		restart.allow(() -> restarted.complete(Thread.currentThread()));
		Thread.startVirtualThread(() -> restart.request("of a test"));
		assertThat(restarted.get(30, TimeUnit.SECONDS).isDaemon()).isFalse();
	}

}
