package com.deblox.dockermod.core.recreation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;

/**
 * Reads the health of a container that Docker checks earlier than its user has asked, and
 * tells what the usual timing would have shown. All times are nanoseconds since the
 * container's start, by its daemon's clock.
 *
 * @see EarlyCheckFilter
 */
public record EarlyChecks(ContainerDetails container) {

	static final String HEALTHCHECK = "Healthcheck";

	static final String START_PERIOD = "StartPeriod";

	static final String START_INTERVAL = "StartInterval";

	/**
	 * The field of the label with the time between the first checks in the usual timing.
	 */
	static final String USUAL = "UsualInterval";

	/**
	 * The field of a deploy's label with the time that a check of the old replica took.
	 */
	static final String COST = "CheckTime";

	/** Docker's default for the interval and the timeout of a health check. */
	static final Duration DEFAULT = Duration.ofSeconds(30);

	private static final int RETRIES = 3;

	/** Checks differ in their duration, so the usual timing is only an estimate. */
	private static final Duration TOLERANCE = Duration.ofSeconds(1);

	/** Whether the host has given a listed container early checks. */
	public static boolean wereAddedTo(ContainerSummary row) {
		return labelOf(row.json()).has(START_INTERVAL);
	}

	/**
	 * Returns a sentence for the error about a container that may have failed because of
	 * the early checks of some services.
	 */
	public static String advice(Collection<String> services) {
		return "Docker has checked " + String.join(" and ", services)
				+ " earlier than with compose: to turn these early checks off, give the health check a start_period and a start_interval";
	}

	/**
	 * Returns the fields that a node has added to the health check of a spec or a
	 * configuration.
	 */
	static List<String> addedTo(JsonNode config) {
		JsonNode label = labelOf(config);
		return Stream.of(START_PERIOD, START_INTERVAL)
			.filter((field) -> label.path(field).asLong(-1) == config.path(HEALTHCHECK).path(field).asLong(0))
			.toList();
	}

	static JsonNode labelOf(JsonNode config) {
		return DockerFormat.readLeniently(config.path(SpecValue.LABELS)
			.path(Labels.EARLY_CHECKS)
			.asString("{}")
			.getBytes(StandardCharsets.UTF_8));
	}

	public boolean areOn() {
		return addedTo(this.container.config()).contains(START_INTERVAL);
	}

	/** Whether the user or the image has set a start period. */
	public boolean hasOwnStartPeriod() {
		return startPeriod() > 0 && !addedTo(this.container.config()).contains(START_PERIOD);
	}

	/**
	 * Whether the container is unhealthy, or would be with the usual timing. If a check
	 * runs while the start period ends, Docker does not count it, but still waits a whole
	 * interval after it, and so decides one check later.
	 */
	public boolean isUnhealthy() {
		if (!this.container.health().equals("starting") || !areOn()) {
			return this.container.health().equals("unhealthy");
		}
		List<Result> latest = results().reversed().stream().limit(retries()).toList();
		int earlier = retries() - 1;
		if (latest.isEmpty() || this.container.failingStreak() < earlier) {
			return false;
		}
		double waits = startPeriod() + earlier * (double) time("Interval");
		double checks = earlier * latest.stream().mapToLong((one) -> one.end() - one.start()).average().orElse(0);
		return latest.getFirst().end() >= waits && latest.getFirst().start() >= waits + checks - TOLERANCE.toNanos();
	}

	/** Finds the check that has made the container healthy, if it was an early one. */
	Optional<Result> findEarlyPass() {
		return areOn()
				? results().stream().filter(Result::passed).findFirst().filter((one) -> one.start() < startPeriod())
				: Optional.empty();
	}

	/**
	 * Whether a container that waits for this one has started before the usual timing
	 * would have let it.
	 */
	public boolean haveHurried(ContainerDetails waiting) {
		return findEarlyPass().filter((early) -> sinceStart(waiting.startedAt()) < usualCheckAfter(early)).isPresent();
	}

	/**
	 * Whether the checks themselves can have failed the container, by their cost or by a
	 * side effect.
	 */
	public boolean mayHaveFailed() {
		return areOn() && this.container.hasProcess() && isUnhealthy();
	}

	/** Finds the time of the quickest check that has passed. */
	Optional<Long> findCost() {
		return results().stream().filter(Result::passed).map((one) -> one.end() - one.start()).min(Long::compare);
	}

	/** Returns when the first check after an early one would usually have started. */
	long usualCheckAfter(Result early) {
		long interval = Math.max(1, labelOf(this.container.config()).path(USUAL).asLong(0));
		return Math.ceilDiv(early.start(), interval) * interval;
	}

	boolean hasPassedSince(long time) {
		return results().stream().anyMatch((one) -> one.passed() && one.start() >= time);
	}

	/** Returns the command that Docker runs for the check. */
	List<String> command() {
		List<String> test = DockerFormat.texts(settings().path("Test"));
		List<String> shell = DockerFormat.texts(this.container.config().path("Shell"));
		List<String> words = new ArrayList<>();
		if (test.indexOf("CMD-SHELL") == 0) {
			words.addAll(shell.isEmpty() ? List.of("/bin/sh", "-c") : shell);
		}
		test.stream().skip(1).forEach(words::add);
		return words;
	}

	long startPeriod() {
		return settings().path(START_PERIOD).asLong(0);
	}

	/** Returns the {@code Interval} or the {@code Timeout}. */
	long time(String field) {
		long time = settings().path(field).asLong(0);
		return (time > 0) ? time : DEFAULT.toNanos();
	}

	int retries() {
		int retries = settings().path("Retries").asInt(0);
		return (retries > 0) ? retries : RETRIES;
	}

	private JsonNode settings() {
		return this.container.config().path(HEALTHCHECK);
	}

	/** Docker keeps the last five results, also those from before a restart. */
	private List<Result> results() {
		return this.container.state()
			.at("/Health/Log")
			.valueStream()
			.map((one) -> new Result(sinceStart(one.path("Start").asString()), sinceStart(one.path("End").asString()),
					one.path("ExitCode").asInt(1) == 0))
			.filter((one) -> one.start() >= 0)
			.toList();
	}

	private long sinceStart(String time) {
		return TimeUnit.NANOSECONDS
			.convert(Duration.between(OffsetDateTime.parse(this.container.startedAt()), OffsetDateTime.parse(time)));
	}

	/** One run of the health check. */
	record Result(long start, long end, boolean passed) {
	}

}
