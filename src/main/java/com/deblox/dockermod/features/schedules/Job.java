package com.deblox.dockermod.features.schedules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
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

	private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(15);

	private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

	Key key() {
		return new Key(this.project, this.service);
	}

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

	boolean isDueTwice(Instant now) {
		return next().flatMap(times()::after).filter((time) -> !time.isAfter(now)).isPresent();
	}

	boolean isDue(Instant now) {
		return next().filter((time) -> !time.isAfter(now)).isPresent();
	}

	/**
	 * Returns the records to write, in their order. Of several due times, only the last
	 * can run. There are none while it waits.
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
		if (last == null
				|| (facts.running() != null && findAttempt().filter((run) -> run.result() == null).isPresent())) {
			return List.of();
		}
		// a project also looks stopped while the only service that the job needs restarts
		if (facts.isStopped() && this.schedule.needs().isEmpty()) {
			return List.of(new Step(RunRecord.State.PAUSED, last, ""));
		}
		Instant end = Collections.max(List.of(last, facts.delay().heldUntil())).plus(GRACE);
		if (end.isBefore(now)) {
			return List.of(missed(last, end, count, facts));
		}
		return Stream
			.concat((missed != null) ? Stream.of(missed(missed, last, count - 1, facts)) : Stream.empty(),
					decideLast(last, now, facts).stream())
			.toList();
	}

	private Optional<Step> decideLast(Instant due, Instant now, Facts facts) {
		if (facts.running() != null && !facts.isStopped()) {
			return Optional.of(new Step(RunRecord.State.SKIPPED, due, facts.running() + " had not ended"));
		}
		boolean pauses = findFailedStart(due).map((result) -> Instant.ofEpochMilli(result.time()))
			.filter((failed) -> Duration.between(failed, now).abs().toSeconds() < Math.clamp(
					Duration.between(due, failed).toSeconds(), SHORTEST_PAUSE.toSeconds(), LONGEST_PAUSE.toSeconds()))
			.isPresent();
		return (facts.obstacle() != null || pauses) ? Optional.empty()
				: Optional.of(new Step(RunRecord.State.STARTING, due, ""));
	}

	/** Finds the newest record of the schedule. */
	Optional<RunRecord> findLast() {
		return this.runs.stream().filter((run) -> run.cause().schedule() == this.schedule.since()).findFirst();
	}

	private Optional<RunRecord> findAttempt() {
		return findLast().filter((run) -> run.cause().leavesDue());
	}

	private Optional<RunRecord.Result> findFailedStart(Instant due) {
		return findAttempt().filter((run) -> run.state() == RunRecord.State.FAILED && next().equals(Optional.of(due)))
			.map(RunRecord::result);
	}

	/** Gives up a time that could have run until some end. */
	private Step missed(Instant due, Instant end, int count, Facts facts) {
		if (facts.isStopped()) {
			return new Step(RunRecord.State.PAUSED, due, "");
		}
		String reason = (facts.delay().since().isBefore(end) ? Optional.of(facts.delay().reason())
				: findFailedStart(due).map(RunRecord.Result::reason))
			.orElseGet(() -> findAbsent(due, facts) + " was unavailable, or a clock has jumped");
		return new Step(RunRecord.State.MISSED, due, reason + ((count > 1) ? " (" + count + " runs)" : ""));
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
	 * @param isStopped whether somebody has stopped it
	 * @param obstacle what a run has to wait for now
	 * @param running the name of a run of the service that has not ended
	 * @param upSince the time since which its home is up, if it is
	 */
	record Facts(boolean isStopped, @Nullable String obstacle, Delay delay, @Nullable String running,
			@Nullable Instant upSince) {
	}

	/**
	 * What has kept a due run from starting.
	 *
	 * @param reason the latest one, as a clause
	 * @param heldUntil the end of the last change of the project, from which the grace
	 * counts
	 */
	record Delay(String reason, Instant since, boolean isHeld, Instant heldUntil) {

		static final Delay NONE = new Delay("", Instant.MAX, false, Instant.MIN);

		Delay because(String latest, Instant now) {
			return new Delay(latest, Collections.min(List.of(this.since, now)), this.isHeld, this.heldUntil);
		}

		Delay held(boolean isHeldNow, Instant now) {
			Delay next = new Delay(this.reason, this.since, isHeldNow, this.isHeld ? now : this.heldUntil);
			return isHeldNow ? next.because("the project was being changed or saved", now) : next;
		}

		Delay attempted() {
			return new Delay("", Instant.MAX, false, this.heldUntil);
		}

	}

	/** Names a job at any moment. */
	record Key(ProjectId project, String service) {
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
