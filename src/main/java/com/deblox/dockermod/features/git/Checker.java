package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.problems.Announcements;
import org.jspecify.annotations.Nullable;

/**
 * Checks the branch of one project at its home, and deploys a new commit. Its caller runs
 * only one check of a project at a time.
 */
final class Checker {

	static final String INTERRUPTED = "The deploy was interrupted, because its node has stopped. "
			+ "'dockermod history' shows which version runs.";

	private static final int LONGEST_OUTPUT = 4000;

	private final GitStore store;

	private final ProjectStates states;

	private final GitHelpers helpers;

	private final Announcements announcements;

	private final NodeName self;

	private final Clock clock;

	/** The builds of administrators have no limits, so they run one at a time. */
	private final Semaphore ofAdministrators = new Semaphore(1);

	private final Semaphore ofUsers = new Semaphore(1);

	Checker(GitStore store, ProjectStates states, GitHelpers helpers, Announcements announcements, NodeName self,
			Clock clock) {
		this.store = store;
		this.states = states;
		this.helpers = helpers;
		this.announcements = announcements;
		this.self = self;
		this.clock = clock;
	}

	/**
	 * Checks once.
	 * @throws EngineException unless that commit is deployed, or needs no deploy
	 */
	void check(ProjectName name, CheckOptions options, RunOutput output) {
		Followed followed = this.store.get(name);
		GitSource source = followed.source();
		if (followed.isPaused()) {
			throw DataHost.refusal("The branch " + source.branch() + " is " + followed.describe());
		}
		// this stores nothing, which would replace the check of the new home after a
		// split
		checkNotCutOff(name);
		try {
			String head = this.helpers.shared().head(source);
			if (options.again() || !head.equals(followed.check().seen())) {
				attemptOrWait(source, options, output);
			}
			else {
				note(source, (check) -> check.passed(this.clock.millis(), ""));
				output.print("The branch " + source.branch() + " has no new commit.");
				followed.check()
					.attemptIn(GitCheck.State.DEPLOYED)
					.ifPresent((last) -> output.print("Commit " + GitCheck.shown(last.commit()) + " was deployed."));
				followed.check()
					.attemptIn(GitCheck.State.FAILED)
					.ifPresent((failed) -> failed.output().lines().forEach(output::print));
			}
		}
		catch (Declined ex) {
			throw DataHost.refusal(String.valueOf(ex.getMessage()));
		}
		catch (RuntimeException ex) {
			note(source, (check) -> check.failed(this.clock.millis(), String.valueOf(ex.getMessage())));
			throw ex;
		}
		Followed after = this.store.get(name);
		if (!after.check().waitsFor().isEmpty() || after.check().attemptIn(GitCheck.State.DEPLOYED).isEmpty()) {
			throw DataHost.refusal("In the branch " + source.branch() + ", " + after.describe(""));
		}
	}

	/** Notes whether a paused branch has a new commit, and deploys nothing. */
	void look(GitSource source) {
		checkNotCutOff(source.name());
		try {
			String head = this.helpers.shared().head(source);
			note(source, (check) -> check.passed(this.clock.millis(),
					head.equals(check.seen()) ? "" : "the next check after the pause"));
		}
		catch (EngineException | DaemonError ex) {
			// a repository that does not answer changes nothing about the known commits
			note(source, (check) -> check.at(this.clock.millis()));
		}
	}

	private void checkNotCutOff(ProjectName name) {
		if (this.states.mayRunElsewhere(ProjectId.at(name, this.self))) {
			throw DataHost.refusal(this.self + " reaches fewer than half of the nodes, and the others may have failed "
					+ name.name() + " over: bring them back, or unregister those that are gone for good");
		}
	}

	private void attemptOrWait(GitSource source, CheckOptions options, RunOutput output) {
		ProjectId project = ProjectId.at(source.name(), this.self);
		Semaphore turn = source.name().isOfAdministrators() ? this.ofAdministrators : this.ofUsers;
		boolean mayStart = (options.again() && this.states.isStopped(project))
				|| ((options.again() || current(source).awaitsStart()) && this.states.lacksStart(project));
		String obstacle;
		if (this.states.isChanging(source.name())) {
			obstacle = "another change of the project";
		}
		else if (!mayStart && this.states.isStopped(project)) {
			obstacle = "the start of the project, or for " + source.command("check --again");
		}
		else {
			obstacle = turn.tryAcquire() ? "" : "another deploy on " + this.self;
		}
		if (!obstacle.isEmpty() && options.again()) {
			// no later check would do what the person has asked for
			throw new Declined("Nothing is deployed, because " + obstacle + " runs: try again after its end");
		}
		if (!obstacle.isEmpty()) {
			note(source, (check) -> check.passed(this.clock.millis(), obstacle));
			return;
		}
		try {
			this.helpers.withNew(source, (helper) -> attempt(source, helper, options, mayStart, output));
		}
		finally {
			turn.release();
		}
	}

	private void attempt(GitSource source, GitHelper helper, CheckOptions options, boolean mayStart, RunOutput output) {
		String commit = helper.fetch(source);
		this.store.refresh();
		checkNotCutOff(source.name());
		Followed followed = this.store.get(source.name());
		if (followed.isPaused() || !followed.source().id().equals(source.id())
				|| !this.states.findHome(source).equals(Optional.of(this.self))) {
			throw DataHost.refusal("Somebody has paused, moved or connected the project during the check: try again");
		}
		GitCheck check = followed.check().passed(this.clock.millis(), "");
		GitCheck.Attempt last = check.attempt();
		String digest = "";
		String refusal = null;
		try {
			digest = helper.examine(source);
		}
		catch (EngineException ex) {
			refusal = String.valueOf(ex.getMessage());
		}
		if (!options.isMeantFor(commit, digest, last)) {
			throw new Declined("Nothing is accepted, because the newest commit of " + source.branch() + " is now "
					+ GitCheck.shown(commit) + ": " + source.command("check")
					+ " shows whether that one has objections");
		}
		boolean isUnchanged = last != null && refusal == null && !source.path().equals(".")
				&& digest.equals(last.digest());
		if (!options.again() && (isUnchanged || commit.equals(check.seen()))) {
			this.store.note(source.name(), check.with(commit, last));
			output.print("Commit " + GitCheck.shown(commit) + " changes no file of the project, so it is skipped.");
			return;
		}
		GitCheck.Attempt attempt = new GitCheck.Attempt(commit, digest, GitCheck.State.RUNNING, this.clock.millis(),
				this.self.value(), mayStart, "", Map.of());
		// it is on the disk first, so that no crash leads to a second deploy
		this.store.note(source.name(), check.with(commit, attempt));
		output.print("Deploying commit " + GitCheck.shown(commit) + " of " + source.branch() + ".");
		deploy(source, helper, attempt, options.accept(), refusal, output);
	}

	private void deploy(GitSource source, GitHelper helper, GitCheck.Attempt attempt, List<String> accepted,
			@Nullable String refusal, RunOutput output) {
		boolean isDeployed = false;
		Objections objections = new Objections();
		try {
			Stream.ofNullable(refusal).flatMap(String::lines).forEach(output::print);
			isDeployed = refusal == null && helper.deploy(source, accepted, objections.andThen(output::print));
		}
		catch (EngineException | DaemonError ex) {
			output.print(String.valueOf(ex.getMessage()));
		}
		GitCheck.Attempt ended = isDeployed ? attempt.ended(GitCheck.State.DEPLOYED, "") : attempt
			.ended(GitCheck.State.FAILED, RunOutput.endOf(output.tail(), LONGEST_OUTPUT), objections.byKind());
		end(source.name(), attempt, ended);
		if (isDeployed && source.announce()) {
			this.announcements
				.send("Deployed: " + source.name().key() + " on " + this.self + ", commit "
						+ GitCheck.shown(attempt.commit()) + " of " + source.branch())
				.ifPresent((failure) -> output.print("Warning: The webhook did not take the message: " + failure));
		}
	}

	/** Ends an attempt that nothing runs any more, unless a later one has replaced it. */
	void end(ProjectName name, GitCheck.Attempt running, GitCheck.Attempt ended) {
		this.store.findCheck(name)
			.filter((check) -> Stream.ofNullable(check.attempt()).anyMatch((last) -> last.began() == running.began()))
			.ifPresent(
					(check) -> this.store.note(name, check.passed(this.clock.millis(), "").with(check.seen(), ended)));
		if (this.store.find(name).isEmpty()) {
			this.store.forget(name);
		}
	}

	private GitCheck current(GitSource source) {
		return this.store.get(source.name()).check();
	}

	private void note(GitSource source, UnaryOperator<GitCheck> change) {
		this.store.find(source.name())
			.filter((now) -> now.source().id().equals(source.id()))
			.ifPresent((now) -> this.store.note(source.name(), change.apply(now.check())));
	}

	/** Refuses the options of one check, and says nothing about the branch. */
	private static final class Declined extends RuntimeException {

		private static final long serialVersionUID = 1;

		Declined(String message) {
			super(message);
		}

	}

}
