package com.deblox.dockermod.cluster.discovery;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.cluster.membership.TestMembers;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.StaticApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class MemberShutdownGuardTests {

	private final HazelcastInstance hazelcast = TestMembers.start("a", null);

	private final AtomicInteger exits = new AtomicInteger();

	/** Exits on Hazelcast's thread, so the count is final when the shutdown returns. */
	private final MemberShutdownGuard guard = new MemberShutdownGuard(this.hazelcast, this.exits::incrementAndGet,
			Runnable::run);

	@AfterEach
	void terminate() {
		this.hazelcast.getLifecycleService().terminate();
	}

	@Test
	void shutdownWhenNodeServesExits() {
		this.guard.onApplicationEvent(new ContextRefreshedEvent(new StaticApplicationContext()));
		this.hazelcast.shutdown();
		assertThat(this.exits).hasValue(1);
	}

	@Test
	void shutdownWhenNodeServesExitsOnAnotherThread() {
		CompletableFuture<Thread> exiting = new CompletableFuture<>();
		new MemberShutdownGuard(this.hazelcast, () -> exiting.complete(Thread.currentThread()))
			.onApplicationEvent(new ContextRefreshedEvent(new StaticApplicationContext()));
		this.hazelcast.shutdown();
		assertThat(exiting).succeedsWithin(Duration.ofSeconds(10)).isNotSameAs(Thread.currentThread());
	}

	@Test
	void shutdownWhenNodeIsStoppingDoesNotExit() {
		this.guard.onApplicationEvent(new ContextRefreshedEvent(new StaticApplicationContext()));
		this.guard.onApplicationEvent(new ContextClosedEvent(new StaticApplicationContext()));
		this.hazelcast.shutdown();
		assertThat(this.exits).hasValue(0);
	}

	@Test
	void shutdownWhenOnlyManagementPortHasStartedDoesNotExit() {
		StaticApplicationContext management = new StaticApplicationContext(new StaticApplicationContext());
		this.guard.onApplicationEvent(new ContextRefreshedEvent(management));
		this.hazelcast.shutdown();
		assertThat(this.exits).hasValue(0);
	}

	@Test
	void shutdownWhenNodeHasNotStartedDoesNotExit() {
		this.hazelcast.shutdown();
		assertThat(this.exits).hasValue(0);
	}

}
