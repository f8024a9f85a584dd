package com.deblox.dockermod.core.recreation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Early checks change no verdict. The container has Docker's default timing, which checks
 * it after 30, 60 and 90 seconds.
 */
class EarlyChecksTests {

	private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

	private final FakeEngine engine = new FakeEngine("node1");

	private int pauses;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			0 | 28000:28100 28600:28700 29200:29300     | false
			2 | 29700:29800 30300:30400 60400:60500     | false
			1 | 29350:29450 29950:30050 60050:60150     | false
			2 | 29950:30050 60050:60150 90150:90250     | true
			2 | 500:30500 60500:90500 120500:150500     | false
			0 | -90000:-89900 -60000:-59900 -2000:-1900 | false
			""")
	void isUnhealthyOnceACheckHasFailedAtTheTimeOfTheUsualLastOne(int streak, String log, boolean expected) {
		assertThat(new EarlyChecks(container("starting", streak, log)).isUnhealthy()).isEqualTo(expected);
	}

	@Test
	void containerThatExitsAfterAnEarlyPassFails() {
		ContainerDetails exited = container("unhealthy", 0, "500:600:ok");
		exited.state().asObject().put("Running", false).put("ExitCode", 3);
		StartupCheck check = check(0, container("healthy", 0, "500:600:ok"), exited);
		assertThat(reason(check.untilHealthy())).isEmpty();
		assertThat(reason(check)).isEqualTo("it ended with exit code 3");
	}

	@ParameterizedTest
	@CsvSource({ "0, unhealthy, ''", "1, healthy, ''", "1, unhealthy, its health check fails" })
	void secondCheckEndsTheProbationOrLeavesItToDocker(int exitCode, String later, String reason) {
		assertThat(reason(check(exitCode, container("healthy", 0, "29999.999999:30100:ok"),
				container(later, 0, later.equals("healthy") ? "60100:60200:ok" : "60100:60200"))))
			.isEqualTo(reason);
		assertThat(this.engine.asked).filteredOn((request) -> request.path().segments().getLast().equals("exec"))
			.map((request) -> DockerFormat.texts(DockerFormat.readLeniently(request.body()).path("Cmd")))
			.containsExactly(List.of("/bin/sh", "-c", "probe"));
	}

	@ParameterizedTest
	@CsvSource({ "500:600:ok 30600:30700:ok", "30200:30300 60300:60400:ok" })
	void containerThatHasPassedAUsualCheckNeedsNoProbation(String log) {
		assertThat(reason(check(1, container("healthy", 0, log), container("unhealthy", 3, log)))).isEmpty();
		assertThat(this.engine.asked).hasSize(1);
	}

	private static String reason(StartupCheck check) {
		StartupCheck.Failure failure = check.findFailure("a1", 0, Duration.ofMinutes(1));
		return (failure != null) ? failure.reason() : "";
	}

	private StartupCheck check(int exitCode, ContainerDetails first, ContainerDetails later) {
		this.engine.answers((request) -> this.engine.answer(200, switch (request.operation().name()) {
			case "GET /containers/{id}/json" -> ((this.pauses < 3) ? first : later).json().toString();
			case "GET /containers/{id}/logs" -> "";
			default -> "{\"Id\": \"e1\", \"ExitCode\": " + exitCode + "}";
		}));
		return new StartupCheck(new EngineClient(this.engine, Requests.ORIGIN, (time) -> this.pauses++));
	}

	/** The log has the start and the end of each check in milliseconds. */
	private static ContainerDetails container(String health, int streak, String log) {
		long period = Duration.ofSeconds(30).toNanos();
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Id", "a1");
		ObjectNode check = json.withObject("/Config/Healthcheck")
			.put("StartPeriod", period)
			.put("StartInterval", 500_000_000);
		json.withObject("/Config/Labels")
			.put(Labels.EARLY_CHECKS, check.deepCopy().put("UsualInterval", period).toString());
		check.putArray("Test").add("CMD-SHELL").add("probe");
		ArrayNode results = json.putObject("State")
			.put("Running", true)
			.put("StartedAt", START.toString())
			.putObject("Health")
			.put("Status", health)
			.put("FailingStreak", streak)
			.putArray("Log");
		for (String result : log.split(" ", -1)) {
			String[] parts = result.split(":", -1);
			results.addObject()
				.put("Start", at(parts[0]))
				.put("End", at(parts[1]))
				.put("ExitCode", result.endsWith("ok") ? 0 : 1);
		}
		return new ContainerDetails(json);
	}

	private static String at(String millis) {
		return START.plusNanos(Math.round(Double.parseDouble(millis) * 1e6)).toString();
	}

}
