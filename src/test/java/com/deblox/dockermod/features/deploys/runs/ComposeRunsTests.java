package com.deblox.dockermod.features.deploys.runs;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.util.function.ThrowingSupplier;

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
	void startWhenWorkThrowsAnErrorEndsTheRun() throws Exception {
		ProjectId project = new ProjectId("a", "ada", "node1");
		AtomicBoolean isReleased = new AtomicBoolean();
		RunOutput run = this.runs.start(project, ADA, () -> isReleased.set(true), (progress) -> () -> {
			throw new StackOverflowError("too deep");
		});
		assertThatExceptionOfType(DeployFailure.class).isThrownBy(() -> run.await(Duration.ofSeconds(30)))
			.withMessageEndingWith("too deep");
		assertThat(isReleased).isTrue();
	}

	@Test
	void awaitWhenRunGoesOnFailsAfterTheLimit() {
		assertThatExceptionOfType(DeployFailure.class)
			.isThrownBy(() -> start("a", "ada", ADA).await(Duration.ofMillis(10)))
			.withMessageStartingWith("Compose has not ended");
	}

	private RunOutput start(String name, String owner, RequestContext context) {
		return ThrowingSupplier.of(() -> this.runs.start(new ProjectId(name, owner, "node1"), context, () -> {
		}, (progress) -> this.health::join)).get();
	}

	private void assertIsBusy(String name, String owner, RequestContext context) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> start(name, owner, context))
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
	}

}
