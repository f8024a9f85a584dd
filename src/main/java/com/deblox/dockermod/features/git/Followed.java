package com.deblox.dockermod.features.git;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.problems.Problem;

/** A project that follows a branch, with all that the cluster knows about that. */
record Followed(GitSource source, GitEntry.Mode mode, GitCheck check) {

	/** A repository may be away for this time before that is a problem. */
	static final Duration PATIENCE = Duration.ofMinutes(10);

	/** A pause may keep new commits back for this time before that is a problem. */
	private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

	private static final int LONGEST_OUTPUT = 990;

	boolean isPaused() {
		return !this.mode.pausedBy().isEmpty();
	}

	/** The pause after a restore of the cluster is a problem from its start. */
	boolean isPausedForLong(Instant now) {
		return isPaused() && this.mode.since() > 0 && this.mode.since() <= now.minus(LONGEST_PAUSE).toEpochMilli();
	}

	/** Says what has happened last, as a phrase after the name of the branch. */
	String describe() {
		return describe(this.source.command("check") + " shows why. ");
	}

	/**
	 * Likewise.
	 * @param pointer a sentence that leads to the output of a failure, unless people see
	 * it
	 */
	String describe(String pointer) {
		GitCheck.Attempt last = this.check.attempt();
		if (isPaused()) {
			return "paused by " + this.mode.pausedBy() + ", until " + this.source.command("resume");
		}
		if (!this.check.error().isEmpty()) {
			return "the last check has failed: " + this.check.error();
		}
		if (!this.check.waitsFor().isEmpty()) {
			return "a new commit waits for " + this.check.waitsFor();
		}
		if (last == null) {
			return "no commit is deployed yet";
		}
		return "commit " + GitCheck.shown(last.commit()) + switch (last.state()) {
			case RUNNING -> " is being deployed";
			case DEPLOYED -> " was deployed" + ((this.check.seen().isEmpty() || this.check.seen().equals(last.commit()))
					? "" : ", and " + GitCheck.shown(this.check.seen()) + " changes no file of the project");
			case SUPERSEDED -> " was deployed before a change by hand: " + this.source.command("check --again")
					+ " deploys the newest commit once more";
			case FAILED -> " has failed. " + pointer + remedy(last);
		};
	}

	private String remedy(GitCheck.Attempt failed) {
		if (!failed.objections().isEmpty()) {
			return "Push a fix, or accept its objections with " + this.source.command("check --accept "
					+ String.join(",", failed.objections().keySet()) + " --commit " + GitCheck.shown(failed.commit()));
		}
		return "Push a fix, or try once more with " + this.source.command("check --again");
	}

	/**
	 * Finds what people must know.
	 * @param upSince since when this node runs. After a stop of all nodes, each check is
	 * overdue
	 * @param isUp whether the node of a deploy can still end it
	 */
	Optional<Problem> findProblem(NodeName home, Instant now, Instant upSince, Predicate<String> isUp) {
		if (isPausedForLong(now) && !this.check.waitsFor().isEmpty()) {
			return Optional.of(problem(home, this.mode.since() + LONGEST_PAUSE.toMillis(),
					"its branch has new commits, and was paused by " + this.mode.pausedBy()
							+ " more than a day ago: run " + this.source.command("resume")
							+ ", which deploys the newest commit, or " + this.source.command("pause")
							+ " to wait another day",
					""));
		}
		if (isPaused()) {
			// after a restore of the cluster, nobody has chosen the pause
			return (this.mode.since() > 0) ? Optional.empty()
					: Optional.of(problem(home, upSince.toEpochMilli(),
							"pushes deploy nothing since " + this.mode.pausedBy() + ": run "
									+ this.source.command("resume") + ", which deploys the newest commit, or "
									+ this.source.command("pause"),
							""));
		}
		long limit = now.minus(PATIENCE).toEpochMilli();
		long last = Math.max(this.check.time(), this.mode.since());
		boolean isBusy = this.check.attemptIn(GitCheck.State.RUNNING)
			.filter((one) -> isUp.test(one.node()))
			.isPresent();
		if (last < limit && upSince.toEpochMilli() < limit && !isBusy) {
			return Optional.of(problem(home, last,
					"no host checks its branch: " + this.source.command("check") + " says why", ""));
		}
		if (!this.check.error().isEmpty() && Math.max(this.check.failingSince(), this.mode.since()) < limit) {
			return Optional.of(problem(home, this.check.failingSince(),
					"its branch cannot be read: " + this.source.command("check") + " says why", this.check.error()));
		}
		return findFailure().map((failed) -> problem(
				home, failed.began(), "commit " + GitCheck.shown(failed.commit()) + " has failed. "
						+ this.source.command("check") + " shows why. " + remedy(failed),
				RunOutput.endOf(failed.output(), LONGEST_OUTPUT)));
	}

	/** Who has resumed the branch since a failure has dealt with it. */
	Optional<GitCheck.Attempt> findFailure() {
		return this.check.attemptIn(GitCheck.State.FAILED).filter((failed) -> failed.began() >= this.mode.since());
	}

	private Problem problem(NodeName home, long since, String reason, String output) {
		ProjectName name = this.source.name();
		return Problem.of(Problem.Kind.GIT_FAILED, home, name.name() + " on " + home, name.owner(),
				Instant.ofEpochMilli(since), reason, output);
	}

}
