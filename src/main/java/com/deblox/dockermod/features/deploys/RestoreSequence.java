package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.journal.JournalWriter;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.rollout.DeployPulls;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;

/**
 * The phases of a deploy with data: hold, check, journal, pull, stop the old, data,
 * files, dumps, the other services, record, and discard the old. A failure rolls all of
 * it back. Only a project that had no containers keeps its data: once that is whole, or
 * once it is written if several services have some.
 */
record RestoreSequence(DeploySequence deploys, JournalEntries entries, DeployedFiles files, DeployPulls pulls,
		Rollouts rollouts, DeployEndings endings, LocalProjects projects, ServicePlacement placement) {

	/**
	 * Starts the run.
	 * @param keepsData is set once no failure takes the data back
	 */
	RunOutput start(DeployCall call, DeployData data, AtomicBoolean keepsData)
			throws IOException, InterruptedException {
		return this.deploys.start(call, (run) -> run.with(run.plan().withoutOverlap(), data),
				(run, journal) -> () -> change(run, data, journal, keepsData));
	}

	private void change(DeployRun run, DeployData data, JournalWriter journal, AtomicBoolean keepsData) {
		boolean isNew = run.plan().rows().isEmpty();
		try {
			journal.recordStart();
			journal.announce(run.plan(), List.of());
			journal.recordData(data.journal(false));
			if (!isNew) {
				this.pulls.pull(run, journal::notePulled);
			}
			data.stage();
			Map<String, String> oldLogs = this.rollouts.restore(run, journal, () -> {
				data.write(run.progress()::print);
				this.placement.createVolumes(run.plan(), run.context());
				this.files.save(run.plan(), journal.deploy(), run.context(), run.progress()::print);
				keepsData.set(isNew && data.outlastsFailedDump());
			}, (loader) -> {
				if (isNew) {
					this.pulls.pull(run.with(run.plan().upTo(Set.of(loader)), data), journal::notePulled);
				}
			}, () -> {
				journal.recordData(data.journal(true));
				keepsData.set(isNew);
				prepareRest(run, journal);
			});
			journal.record(this.entries.success(run, journal.deploy(), List.of(), oldLogs));
		}
		catch (DaemonError | EngineException ex) {
			if (!keepsData.getAndSet(false)) {
				throw rollBack(run, journal, ex);
			}
			// if this fails, the journal stays, and the recovery rolls the data back
			data.removeUnloaded();
			keepsData.set(true);
			throw this.endings.keepData(journal, ex);
		}
		keepsData.set(true);
		this.endings.discardOld(run, journal.deploy(), List.of());
	}

	private void prepareRest(DeployRun run, JournalWriter journal) {
		if (!run.plan().findings().objections().isEmpty()) {
			throw new DeployFailure(String.join(" ", run.plan().findings().objections()));
		}
		this.pulls.pull(run, journal::notePulled);
	}

	private DeployFailure rollBack(DeployRun run, JournalWriter journal, RuntimeException cause) {
		DeployFailure failure = this.endings.rollBack(run, journal, cause);
		if (run.plan().rows().isEmpty() && !failure.isPartial()) {
			try {
				// its networks would tie the next attempt to this host
				this.projects.remove(run.project(), run.context(), run.progress());
			}
			catch (EngineException ex) {
				return DeployFailure.partial(failure.getMessage() + "\nIts networks stay: " + ex.getMessage(),
						List.of());
			}
		}
		return failure;
	}

}
