package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.journal.JournalWriter;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;

/** The first phases of a deploy and of a restore. A refusal in them needs no rollback. */
record DeployPreparation(DeployHolds holds, ComposeRuns runs, DeployChecks checks, DeployEndings endings,
		JournalEntries entries, DeployedFiles files, ProjectChanges changes) {

	/** Keeps other changes away from the project, until the run ends or is given up. */
	ComposeRuns.Slot hold(DeployCall call) {
		return this.runs.reserve(call.project(), call.context(),
				this.holds.take(call.project(), call.kind(), call.turn(), call.context()));
	}

	/**
	 * Ends the interrupted deploys of the project, and then plans and checks this one.
	 */
	DeployRun check(DeployCall call, RunOutput progress) throws IOException, InterruptedException {
		progress.concealWith(this.checks.concealer(call.project()));
		this.endings.settleEarlier(call, progress);
		return this.checks.admit(call, progress);
	}

	/** Returns the journal of a run, which has no entry yet. */
	JournalWriter journalOf(DeployCall call, DeployRun run) {
		JournalWriter journal = this.entries.writerFor(run, this.files.describe(run.plan(), run.context()),
				call.author());
		if (!(call.source() instanceof DeployCall.Current)) {
			Caller caller = call.context().caller();
			this.changes.begins(
					new ProjectChanges.Change(call.project(), kindOf(call), caller,
							Objects.requireNonNullElse(call.author(), caller.name()), run.request().extras().commit()),
					run.progress()::print);
		}
		return journal;
	}

	private static ProjectChanges.Kind kindOf(DeployCall call) {
		if (call.source() instanceof DeployCall.Given) {
			return ProjectChanges.Kind.RESTORE;
		}
		return (call.kind() == ProjectChange.Kind.ROLLBACK) ? ProjectChanges.Kind.ROLLBACK : ProjectChanges.Kind.DEPLOY;
	}

}
