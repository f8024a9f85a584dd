package com.deblox.dockermod.features.schedules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.GoDuration;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled service with its runs at one moment. It only decides, and reads no clock.
 *
 * @param runs the newest first
 */
record Job(ProjectId project, String service, Schedule schedule, List<RunRecord> runs) {

	/** A run starts at most this long after it could have started. */
	static final Duration GRACE = Duration.ofHours(1);

	private CronTimes times() {
		return CronTimes.parse(this.schedule.cron(), ZoneId.of(this.schedule.zone()));
	}

	/** No time up to this one runs again, whatever the clock says. */
	private Instant done() {
		return Instant.ofEpochMilli(this.runs.stream()
			.map(RunRecord::cause)
			.filter((cause) -> cause.schedule() == this.schedule.since())
			.mapToLong(RunRecord.Cause::due)
			.max()
			.orElse(this.schedule.since()));
	}

	/** Returns the first time that has no record. It can be in the past. */
	Optional<Instant> next() {
		return times().after(done());
	}

	boolean isDue(Instant now) {
		return next().filter((time) -> !time.isAfter(now)).isPresent();
	}

	/**
	 * Returns the records to write, in their order. Of several due times, only the last
	 * can run.
	 */
	List<Step> decide(Instant now, Facts facts) {
		CronTimes times = times();
		Instant last = null;
		Instant missed = null;
		int count = 0;
		for (Instant time = next().orElse(null); time != null
				&& !time.isAfter(now); time = times.after(time).orElse(null)) {
			missed = last;
			last = time;
			count++;
		}
		if (last == null) {
			return List.of();
		}
		if (facts.isStopped()) {
			return List.of(new Step(RunRecord.State.PAUSED, last, ""));
		}
		if (last.plus(GRACE).isBefore(now) && !facts.hasWaited()) {
			return List.of(missed(last, count, facts));
		}
		Step step = (facts.running() != null)
				? new Step(RunRecord.State.SKIPPED, last, facts.running() + " had not ended")
				: new Step(RunRecord.State.STARTING, last, "");
		return (missed != null) ? List.of(missed(missed, count - 1, facts), step) : List.of(step);
	}

	private Step missed(Instant last, int count, Facts facts) {
		return new Step(RunRecord.State.MISSED, last,
				(facts.hasWaited() ? "the project was being changed or saved"
						: findAbsent(last, facts) + " was unavailable, or a clock has jumped")
						+ ((count > 1) ? " (" + count + " runs)" : ""));
	}

	/** Names the home of that time. The present one is not to blame if it was up. */
	private String findAbsent(Instant due, Facts facts) {
		return (facts.upSince() == null || facts.upSince().isAfter(due)) ? this.project.node()
				: this.runs.stream().findFirst().map((run) -> run.project().node()).orElse("its former home");
	}

	RunRecord.Cause causeOf(Step step) {
		Duration timeout = Objects.requireNonNullElse(GoDuration.parse(this.schedule.timeout()), Duration.ZERO);
		return new RunRecord.Cause("schedule", this.schedule.since(), step.due().toEpochMilli(), timeout.toSeconds());
	}

	/** Any node finds an overdue run, because the home may be the cause. */
	Optional<Trouble> findTrouble(Instant now, BooleanSupplier isStopped) {
		if (done().isAfter(now.plus(GRACE))) {
			return Optional.of(new Trouble(Instant.ofEpochMilli(this.schedule.since()), this.service
					+ " does not run before " + done()
					+ ", because a clock has shown that time already: correct the clocks, or deploy another schedule",
					""));
		}
		return next().filter((time) -> time.plus(GRACE).isBefore(now) && !isStopped.getAsBoolean())
			.map((time) -> new Trouble(time,
					this.service + " was due at " + time + ", and " + this.project.node() + " has not started it", ""))
			.or(() -> this.runs.stream()
				.flatMap((run) -> Stream.ofNullable(run.result()))
				.filter((result) -> result.state() != RunRecord.State.PAUSED)
				.findFirst()
				.filter((result) -> result.state() != RunRecord.State.SUCCEEDED)
				.map((result) -> new Trouble(Instant.ofEpochMilli(result.time()),
						"the last run of " + this.service + switch (result.state()) {
							case FAILED -> " has failed";
							case UNKNOWN -> " has an unknown result";
							default -> " was " + result.state().word();
						}, this.service + ": " + result.reason())));
	}

	/**
	 * What the cluster knows about the project.
	 *
	 * @param hasWaited whether a change of the project has held the run up until now
	 * @param running the name of a run of the service that has not ended
	 * @param upSince the time since which its home is up, if it is
	 */
	record Facts(boolean isStopped, boolean hasWaited, @Nullable String running, @Nullable Instant upSince) {
	}

	/** What becomes of one time of the schedule. */
	record Step(RunRecord.State state, Instant due, String reason) {
	}

	/**
	 * Why somebody should look at a job.
	 *
	 * @param detail only for its owner, because it can quote a daemon
	 */
	record Trouble(Instant since, String reason, String detail) {
	}

}
