package com.deblox.dockermod.life.team;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The runs of a job that is due each minute, and that adds the short id of its container
 * to its rows. It collects the records, because the cluster keeps only the last ones.
 */
final class DueRuns {

	private static final Pattern SEVERAL = Pattern.compile("\\((\\d+) runs\\)$");

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final Map<String, JsonNode> runs = new HashMap<>();

	/** The times in which each host ran its own jobs, without the others. */
	private final List<Map.Entry<String, Ledger.Span>> splits = new ArrayList<>();

	private final TeamProject project;

	DueRuns(TeamProject project) {
		this.project = project;
	}

	synchronized void addSplit(String host, Ledger.Span span) {
		this.splits.add(Map.entry(host, span));
	}

	synchronized void add(JsonNode records) {
		records.valueStream().filter((run) -> run.path("by").asString().equals("schedule")).forEach((run) -> {
			this.runs.put(run.path("name").asString(), run);
			if (state(run).equals("succeeded") && !isInSplit(run)) {
				this.project.ledger.acknowledge(rowOf(run),
						new Ledger.Span(started(run), Instant.parse(run.path("ended").asString())));
			}
		});
	}

	synchronized boolean hasEndedSince(Instant time) {
		return this.runs.values().stream().anyMatch((run) -> run.has("ended") && started(run).isAfter(time));
	}

	/** Checks each due time that has had a minute and a half to get its record. */
	synchronized void check(List<String> rows) {
		assertThat(rows).as("the rows of the job").doesNotHaveDuplicates();
		Instant end = Instant.now().minusSeconds(90);
		if (this.project.scheduledSince.isAfter(end)) {
			return;
		}
		for (Instant due = minuteOf(this.project.scheduledSince).plus(MINUTE); due
			.isBefore(end); due = due.plus(MINUTE)) {
			Instant time = due;
			List<JsonNode> own = this.runs.values().stream().filter((run) -> covers(run, time)).toList();
			assertThat(own).as("the records of the run that was due at %s, among %s", due, this.runs.values())
				.isNotEmpty()
				.allMatch((run) -> List.of("succeeded", "running", "starting").contains(state(run))
						|| !run.path("reason").asString().isEmpty(), "has a result or a reason");
			assertThat(own.stream().filter((run) -> state(run).equals("succeeded") && !isInSplit(run)))
				.as("the runs that were due at " + due)
				.hasSizeLessThan(2);
		}
	}

	/**
	 * Only the last due time starts, so a run belongs to the minute of its start. The
	 * record of several missed runs has the last time.
	 */
	private static boolean covers(JsonNode run, Instant due) {
		Matcher several = SEVERAL.matcher(run.path("reason").asString());
		long before = Duration.between(due, minuteOf(started(run))).toMinutes();
		return before >= 0 && before < (several.find() ? Long.parseLong(several.group(1)) : 1);
	}

	private boolean isInSplit(JsonNode run) {
		return this.splits.stream()
			.anyMatch((split) -> split.getKey().equals(run.path("dockerInstance").asString())
					&& split.getValue().overlaps(new Ledger.Span(started(run), started(run))));
	}

	private static String rowOf(JsonNode run) {
		return run.path("containerId").asString().substring(0, 12);
	}

	private static String state(JsonNode run) {
		return run.path("state").asString();
	}

	private static Instant started(JsonNode run) {
		return Instant.parse(run.path("started").asString());
	}

	private static Instant minuteOf(Instant time) {
		return time.truncatedTo(ChronoUnit.MINUTES);
	}

}
