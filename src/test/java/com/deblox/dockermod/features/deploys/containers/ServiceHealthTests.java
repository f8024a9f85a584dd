package com.deblox.dockermod.features.deploys.containers;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A run succeeds only if its containers run.
 */
class ServiceHealthTests {

	private static final String SECRET = "s3cret  ".repeat(200).strip();

	private static final ContainerSummary ROW = new ContainerSummary(JsonMapper.shared().readTree("""
			{"Id": "a1", "Names": ["/shop-web-1"], "State": "running", "Status": "Exited (3) 1 second ago"}"""));

	private static final ContainerSummary EARLY = new ContainerSummary(JsonMapper.shared()
		.valueToTree(Map.of("Id", "d1", "Labels",
				Map.of(Labels.SERVICE, "db", Labels.EARLY_CHECKS, "{\"StartInterval\":1}"))));

	private static final String HEALTHY = "'Running': true, 'Health': {'Status': 'healthy'}";

	private static final String RESTARTING = "'Running': true, 'Restarting': true, 'ExitCode': 3, 'Health': {'Status': 'unhealthy'}";

	private static final String EXITED = "'Status': 'exited', 'ExitCode': 3";

	private static final String LOG = ". Its last lines:\nno database";

	private final FakeEngine engine = new FakeEngine("node1");

	private String owner = "";

	private Map<String, List<ContainerSummary>> before = Map.of();

	private Duration restarts = Duration.ZERO;

	@Test
	void awaitWhenContainerExitsHasItsCodeAndLog() {
		assertThat(await(0, EXITED)).isEqualTo("The container shop-web-1 has failed: it ended with exit code 3" + LOG);
	}

	@ParameterizedTest
	@CsvSource({ "exited, 00:02, db earlier", "exited, 05:00,", "running, 05:00, web earlier",
			"running, 00:02, db and web earlier" })
	void awaitNamesEarlyChecksLastAndOnlyIfTheyCanBeTheCause(String status, String started, @Nullable String named) {
		Map<String, Object> config = Map.of("Healthcheck", Map.of("StartInterval", 1, "StartPeriod", 30_000_000_000L),
				"Labels", Map.of(Labels.SERVICE, "web", Labels.DEPENDS_ON, "db:service_healthy:false",
						Labels.EARLY_CHECKS, "{\"StartInterval\":1,\"UsualInterval\":30000000000}"));
		Map<String, Object> web = Map.of("Status", status, "Running", status.equals("running"), "ExitCode", 3,
				"StartedAt", "2026-01-01T00:" + started + "Z", "Health", Map.of("Status", "unhealthy"));
		Map<String, Object> db = Map.of("StartedAt", "2026-01-01T00:00:00Z", "Health", Map.of("Log",
				List.of(Map.of("Start", "2026-01-01T00:00:01Z", "End", "2026-01-01T00:00:01Z", "ExitCode", 0))));
		this.engine.answers((request) -> this.engine.answer(200,
				request.path().segments().contains("logs") ? "2026-01-01T00:00:00.000000000Z no database\n"
						: JsonMapper.shared()
							.writeValueAsString(Map.of("Id", "a1", "Name", "/shop-web-1", "Config", config, "State",
									request.path().segments().contains("d1") ? db : web))));
		if (named == null) {
			assertThat(failure()).isEqualTo("The container shop-web-1 has failed: it ended with exit code 3" + LOG);
		}
		else {
			assertThat(failure()).contains(LOG + "\nDocker has checked " + named).endsWith("start_interval");
		}
	}

	@Test
	void awaitWhenContainerExitsWithZeroSucceeds() {
		assertThat(await(0, "'Status': 'exited', 'ExitCode': 0")).isNull();
		assertThat(await(0, "'Status': 'created', 'ExitCode': 0")).isNotNull();
	}

	@Test
	void awaitWhenKeptContainerIsUnhealthyFails() {
		this.before = Map.of("web", List.of(ROW));
		assertThat(await(0, "'Running': true, 'Health': {'Status': 'unhealthy', 'Log': [{'Output': 'refused'}]}"))
			.endsWith("its health check fails: refused" + LOG);
	}

	@Slow
	@Test
	void awaitWhenKeptContainerWasUnhealthyDuringTheRunLetsALaterCheckDecide() {
		this.before = Map.of("web", List.of(ROW));
		this.restarts = Duration.ofHours(1);
		String failing = "'Running': true, 'Health': {'Status': 'unhealthy', 'FailingStreak': %d}";
		assertThat(await(0, failing.formatted(3), failing.formatted(4), HEALTHY)).isNull();
		assertThat(await(0, failing.formatted(3), failing.formatted(5), HEALTHY)).contains("its health check fails");
	}

	@Test
	void awaitWhenKeptContainerRestartedLongAgoSucceeds() {
		this.before = Map.of("web", List.of(ROW));
		assertThat(await(2, HEALTHY)).isNull();
	}

	@Test
	void awaitWhenHealthCheckTakesLongerThanTheLimitFails() {
		assertThat(await(0, "'Running': true, 'Health': {'Status': 'starting'}")).contains("not healthy yet", LOG);
	}

	@Slow
	@Test
	void awaitWhenContainerRestartsFailsOnlyIfItGoesOn() {
		assertThat(await(1, RESTARTING)).endsWith("exit code 3, and Docker keeps restarting it" + LOG
				+ "\nIf it needs another service first, name that in depends_on");
		this.restarts = Duration.ofHours(1);
		assertThat(await(1, RESTARTING, RESTARTING, HEALTHY)).isNull();
	}

	@Test
	void awaitWhenGroupDoesNotOwnTheContainerHidesItsLog() {
		this.owner = "@crew";
		assertThat(await(0, EXITED)).isEqualTo("The container shop-web-1 has failed: read its log");
	}

	@Test
	void awaitHidesASecretBeforeItShortensTheText() {
		assertThat(
				await(0, "'Running': true, 'Health': {'Status': 'unhealthy', 'Log': [{'Output': '" + SECRET + "'}]}"))
			.contains("fails: ***");
	}

	@Test
	void awaitWhenDaemonIsDownFails() {
		this.engine.fails(ErrorCode.ENGINE_DOWN);
		assertThat(failure()).contains("cannot tell whether the containers run");
	}

	@Test
	void explainWhenComposeNamesAFailedContainerAddsItsLog() {
		answer(0, EXITED);
		assertThat(health().explain("dependency failed to start: container shop-web-1 exited (3)", List.of(ROW)))
			.endsWith(LOG);
		assertThat(health().explain("no such image", List.of(ROW))).isEqualTo("no such image");
	}

	private @Nullable String await(int restartCount, String... states) {
		answer(restartCount, states);
		return failure();
	}

	/** The container has one state after the other, and keeps the last. */
	private void answer(int restartCount, String... states) {
		Deque<String> next = new ArrayDeque<>(List.of(states));
		this.engine.answers((request) -> request.path().segments().getLast().equals("logs")
				? this.engine.answer(200, "2026-01-01T00:00:00.000000000Z no database\n")
				: this.engine.answer(200,
						"{'Id': 'a1', 'Name': '/shop-web-1', 'RestartCount': %d, 'State': {%s}}"
							.formatted(restartCount, (next.size() > 1) ? next.removeFirst() : next.getFirst())
							.replace('\'', '"')));
	}

	private @Nullable String failure() {
		try {
			health().await(List.of(ROW), new RunOutput(() -> {
			}));
			return null;
		}
		catch (DeployFailure ex) {
			return ex.getMessage();
		}
	}

	private ServiceHealth health() {
		return new ServiceHealth(new ProjectId("shop", this.owner, "node1"), this.engine, Requests.ORIGIN, this.before,
				Duration.ZERO, this.restarts, (text) -> text.replace(SECRET, "***"), () -> List.of(EARLY));
	}

}
