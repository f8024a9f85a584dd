package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/**
 * Tests for the permits of {@link ComposeRuns}, with runs that wait for health.
 */
class ComposeRunsTests {

	private static final RequestContext ADA = Requests.ofUser("ada", "dev");

	private final CompletableFuture<String> health = new CompletableFuture<>();

	private final ComposeRuns runs = new ComposeRuns(mock(), mock(), mock());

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
	void startWhenWorkThrowsAnErrorEndsTheRun() throws InterruptedException {
		ProjectId project = new ProjectId("a", "ada", "node1");
		RunOutput run = this.runs.start(project, ADA, (progress) -> {
		}, (progress) -> {
			throw new StackOverflowError("too deep");
		});
		assertThat(run.awaitError(Duration.ofSeconds(30))).endsWith("too deep");
		assertThat(this.runs.isIdle(project)).isTrue();
	}

	@Test
	void awaitErrorWhenRunGoesOnReturnsAfterTheLimit() throws InterruptedException {
		assertThat(start("a", "ada", ADA).awaitError(Duration.ofMillis(10))).startsWith("Compose has not ended");
	}

	private RunOutput start(String name, String owner, RequestContext context) {
		return this.runs.start(new ProjectId(name, owner, "node1"), context, (progress) -> {
		}, (progress) -> this.health.join());
	}

	private void assertIsBusy(String name, String owner, RequestContext context) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> start(name, owner, context))
			.matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
	}

}
