package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.journal.JournalWriter;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployPlanner;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.rollout.DeployPulls;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;

/**
 * The phases of a deploy: hold, check, journal, files, pull, plan, rollout, record, and
 * discard the old. A failure between the journal and the record rolls it back. An apply
 * of the web UI and a rollback to an earlier version are deploys, too.
 */
record DeploySequence(DeployHolds holds, ComposeRuns runs, DeployChecks checks, JournalEntries entries,
		DeployedFiles files, DeployPulls pulls, DeployPlanner planner, Rollouts rollouts, WholeDeploys whole,
		DeployEndings endings, ServicePlacement placement) {

	/** Returns once the files are saved. The rest goes on without the client. */
	RunOutput start(DeployCall call) throws IOException, InterruptedException {
		return start(call, UnaryOperator.identity(), (run, journal) -> {
			changeFiles(run, journal);
			return () -> changeContainers(run, journal);
		});
	}

	/**
	 * Holds the project, and runs some phases between the checks of the plan and of the
	 * result.
	 * @param phases runs those for which the client waits, and returns the rest
	 */
	RunOutput start(DeployCall call, UnaryOperator<DeployRun> adapt,
			BiFunction<DeployRun, JournalWriter, Runnable> phases) throws IOException, InterruptedException {
		Runnable release = this.holds.take(call.project(), call.kind(), call.turn(), call.context());
		return this.runs.start(call.project(), call.context(), release, (progress) -> {
			progress.concealWith(this.checks.concealer(call.project()));
			this.endings.settleEarlier(call, progress);
			DeployRun run = adapt.apply(this.checks.admit(call, progress));
			JournalWriter journal = this.entries.writerFor(run, this.files.describe(run.plan(), run.context()));
			Runnable rest = phases.apply(run, journal);
			return () -> {
				try (ImageCopier.Watch _ = this.pulls.showCopies(run, journal.journal())) {
					journal.notingFailure(rest);
				}
				this.checks.checkResult(run);
			};
		});
	}

	private void changeFiles(DeployRun run, JournalWriter journal) {
		try {
			journal.recordStart();
			run.printAcceptedObjections();
			this.files.save(run.plan(), journal.deploy(), run.context(), run.progress()::print);
		}
		catch (DaemonError | EngineException ex) {
			this.endings.rollBackFiles(run, journal.deploy(), ex);
			throw ex;
		}
		run.printWarningsAndVersions();
	}

	private void changeContainers(DeployRun run, JournalWriter journal) {
		DeployPlan plan;
		try {
			boolean hasPulled = this.pulls.pull(run, journal::notePulled);
			plan = hasPulled ? this.planner.planAgain(run.plan(), run.context()) : run.plan();
			journal.announce(plan, this.planner.findNewImages(plan, run.context()));
			this.placement.createVolumes(plan, run.context());
			if (plan.startsWholeProject()) {
				journal.recordWholeStart(plan);
			}
			else {
				Map<String, String> oldLogs = plan.changesNothing() ? Map.of()
						: this.rollouts.rollOut(run, plan, journal);
				journal.record(this.entries.success(run, journal.deploy(), plan.waiting(), oldLogs));
			}
		}
		catch (DaemonError | EngineException ex) {
			throw this.endings.rollBack(run, journal, ex);
		}
		// from here on, no failure rolls back
		if (plan.startsWholeProject()) {
			this.whole.start(run, journal.deploy());
		}
		else {
			this.endings.discardOld(run, journal.deploy(), plan.waiting());
		}
	}

}
