package com.deblox.dockermod.features.deploys.runs;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.projects.ProjectId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the permits of {@link ComposeRuns}, with runs that wait for health.
 */
class ComposeRunsTests {

	private static final RequestContext ADA = Requests.ofUser("ada", "dev");

	private final CompletableFuture<String> health = new CompletableFuture<>();

	private final ComposeRuns runs = new ComposeRuns();

	@AfterEach
	void end() {
		this.health.complete("unhealthy");
	}

	@Test
	void startCountsThePersonAndNotTheOwner() {
		RunOutput first = start("a", "ada", ADA);
		start("b", "ada", ADA);
		assertIsBusy("c", "@dev", ADA);
		start("d", "@dev", Requests.ofUser("bob", "dev"));
		end();
		await().until(first::isOver);
		start("c", "@dev", ADA);
	}

	@Test
	void startWhenUsersHaveAllTheirRunsLeavesSomeToAdministrators() {
		List.of("ada", "bob", "eve", "dan").forEach((user) -> start("a", user, Requests.ofUser(user)));
		assertIsBusy("b", "ada", ADA);
		start("a", "", Requests.ORIGIN);
	}

	@Test
	void startWhenWorkThrowsAnErrorEndsTheRun() {
		ProjectId project = new ProjectId("a", "ada", "node1");
		AtomicBoolean isReleased = new AtomicBoolean();
		RunOutput run = this.runs.reserve(project, ADA, () -> isReleased.set(true)).start(() -> {
			throw new StackOverflowError("too deep");
		});
		assertThatExceptionOfType(DeployFailure.class).isThrownBy(run::await)
			.withMessageEndingWith("too deep")
			.matches(DeployFailure::isPartial, "promises no rollback");
		assertThat(isReleased).isTrue();
	}

	@Test
	void reserveWhenRunIsGivenUpOrRefusedEndsItsHold() {
		ProjectId project = new ProjectId("c", "ada", "node1");
		AtomicInteger released = new AtomicInteger();
		this.runs.reserve(project, ADA, released::incrementAndGet).close();
		start("a", "ada", ADA);
		start("b", "ada", ADA);
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.runs.reserve(project, ADA, released::incrementAndGet));
		assertThat(released).hasValue(2);
		assertThat(this.runs.last(project)).isNull();
	}

	private RunOutput start(String name, String owner, RequestContext context) {
		try (ComposeRuns.Slot slot = this.runs.reserve(new ProjectId(name, owner, "node1"), context, () -> {
		})) {
			return slot.start(this.health::join);
		}
	}

	private void assertIsBusy(String name, String owner, RequestContext context) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> start(name, owner, context))
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
	}

}
