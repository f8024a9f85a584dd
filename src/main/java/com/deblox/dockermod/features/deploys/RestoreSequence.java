package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.journal.JournalWriter;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.rollout.DeployPulls;
import com.deblox.dockermod.features.deploys.rollout.FailedServices;
import com.deblox.dockermod.features.deploys.rollout.Rollout;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The phases of a deploy with data: hold, check, journal, pull, stop the old, data,
 * files, dumps, the other services, record, and discard the old. A failure rolls all of
 * it back. Only a project that had no containers keeps its data: once that is whole, or
 * once it is written if several services have some.
 */
record RestoreSequence(DeployPreparation preparation, DeployChecks checks, JournalEntries entries, DeployedFiles files,
		DeployPulls pulls, Rollouts rollouts, DeployEndings endings, LocalProjects projects,
		ServicePlacement placement) {

	/** Returns when the run has ended. If the caller is interrupted, the run goes on. */
	ProjectStarts.Outcome run(DeployCall call, DeployData data, Consumer<JsonNode> listener)
			throws IOException, InterruptedException {
		try (ComposeRuns.Slot slot = this.preparation.hold(call)) {
			DeployRun run = this.preparation.check(call, slot.output()).restoring(data);
			JournalWriter journal = this.preparation.journalOf(call, run);
			RunOutput output = slot.start(() -> journal.keepingOutput(() -> finish(run, data, journal)));
			output.forwardTo(listener);
			String error = awaitError(output);
			return new ProjectStarts.Outcome(journal.isCommitted(), error, output.tail().lines().toList());
		}
	}

	private void finish(DeployRun run, DeployData data, JournalWriter journal) {
		try (ImageCopier.Watch _ = this.pulls.showCopies(run, journal.journal())) {
			change(run, data, journal);
		}
		catch (DeployFailure ex) {
			journal.noteFailure(ex);
			throw ex;
		}
		this.checks.checkResult(run);
	}

	private void change(DeployRun run, DeployData data, JournalWriter journal) {
		DataState reached = DataState.INCOMPLETE;
		try {
			prepare(run, data, journal);
			Rollout rollout = this.rollouts.begin(run, run.plan(), journal);
			rollout.stopOld();
			write(run, data, journal);
			reached = DataState.WRITTEN;
			loadDumps(run, data, journal, rollout);
			journal.recordData(data.journal(true));
			reached = DataState.LOADED;
			prepareRest(run, journal);
			rollout.startRest(data);
			journal.record(this.entries.success(run, journal.deploy(), List.of(), rollout.replaced()));
		}
		catch (DaemonError | EngineException ex) {
			data.noteFailed(DeployFailure.servicesOf(ex));
			throw keepsData(run, data, reached) ? keepData(data, journal, ex) : rollBack(run, journal, ex);
		}
		this.endings.discardOld(run, journal.deploy(), List.of());
	}

	/** Does what takes long while the old containers still run. */
	private void prepare(DeployRun run, DeployData data, JournalWriter journal) {
		journal.recordStart();
		journal.announce(run.plan(), List.of());
		journal.recordData(data.journal(false));
		if (!isNew(run)) {
			this.pulls.pull(run, journal::notePulled);
		}
		data.stage();
	}

	private void write(DeployRun run, DeployData data, JournalWriter journal) {
		data.write(run.progress()::print);
		this.placement.createVolumes(run.plan(), run.context());
		this.placement.reserveAddresses(run.plan(), run.context());
		this.files.save(run.plan(), journal.deploy(), run.context(), run.progress()::print);
	}

	private void loadDumps(DeployRun run, DeployData data, JournalWriter journal, Rollout rollout) {
		FailedServices failed = new FailedServices(run.model(), keepsData(run, data, DataState.WRITTEN));
		if (isNew(run)) {
			for (String loader : data.loaders()) {
				failed.start(loader, () -> this.pulls.pull(run.upTo(loader), journal::notePulled));
			}
		}
		rollout.loadDumps(data, failed);
	}

	private void prepareRest(DeployRun run, JournalWriter journal) {
		if (!run.plan().findings().objections().isEmpty()) {
			throw new DeployFailure(String.join(" ", run.plan().findings().objections()));
		}
		this.pulls.pull(run, journal::notePulled);
	}

	/** Decides whether the restored data stays after a failure. */
	private static boolean keepsData(DeployRun run, DeployData data, DataState reached) {
		return isNew(run) && switch (reached) {
			case INCOMPLETE -> false;
			case WRITTEN -> data.outlastsFailedDump();
			case LOADED -> true;
		};
	}

	private DeployFailure keepData(DeployData data, JournalWriter journal, RuntimeException cause) {
		// if this fails, the journal stays, and the recovery rolls the data back
		data.removeUnloaded();
		return this.endings.keepData(journal, cause);
	}

	private DeployFailure rollBack(DeployRun run, JournalWriter journal, RuntimeException cause) {
		DeployFailure failure = this.endings.rollBack(run, journal, cause);
		if (isNew(run) && !failure.isPartial()) {
			try {
				// its networks would tie the next attempt to this host
				this.projects.remove(run.project(), List.of(), run.context(), run.progress());
			}
			catch (EngineException ex) {
				return DeployFailure.partial(failure.getMessage() + "\nIts networks stay: " + ex.getMessage(),
						List.of());
			}
		}
		return failure;
	}

	private static boolean isNew(DeployRun run) {
		return run.plan().rows().isEmpty();
	}

	private static @Nullable String awaitError(RunOutput output) throws InterruptedException {
		try {
			output.await();
			return null;
		}
		catch (DaemonError | EngineException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	/** How far the restored data has come. */
	private enum DataState {

		INCOMPLETE,

		/** The volumes, folders and files are in their places. */
		WRITTEN,

		/** The databases have their dumps, too. */
		LOADED

	}

}
