package com.deblox.dockermod.features.backups.restore;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.journal.BackupJournals;
import com.deblox.dockermod.features.backups.journal.RestoreJournal;
import com.deblox.dockermod.features.backups.plan.DataOnlyPlan;
import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.backups.unpacked.FolderFiller;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;

/** Creates the volumes and folders of a backup on this host, and starts nothing. */
public record DataOnlyRestore(RestoreSurvey survey, RestoreSecrets secrets, Snapshots snapshots, Holds holds,
		BackupJournals journals, ProjectAdoption projects, RestoredLosses losses, ProjectChanges changes,
		MountMemory mounts) {

	/** Runs the restore, and fills its report. A dry run ends after the plan. */
	void run(RestoreRun run, ProjectChange change) {
		RestoreReport report = run.report();
		this.secrets.check(run.request(), report::warn);
		DataOnlyPlan plan = DataOnlyPlan.of(run.request(), this.survey.forData(run));
		RestoreJournal journal = new RestoreJournal(change, run.unpacked().host().client().context().id().value(),
				plan.volumes().stream().map(SavedVolume::name).toList(), plan.folders().paths());
		report.addNotes(plan.notes());
		report.add(run.home().value(), journal.volumes(), journal.folders(), List.of());
		if (run.options().dryRun()) {
			return;
		}
		announce(run, change);
		run.storeBlobs(this.snapshots);
		write(run, journal, plan);
		this.losses.written(run, journal.volumes(), journal.folders());
		this.mounts.restored(run.home().value(),
				Stream.concat(journal.volumes().stream(), journal.folders().stream()).toList());
		try {
			Optional.ofNullable(run.request().project())
				.ifPresent((project) -> this.projects.adopt(project, report::warn));
		}
		catch (EngineException ex) {
			report.fail("The data is restored, but the cluster lacks the compose files: " + ex.getMessage());
		}
	}

	/** The archive of a single volume changes that volume's project, too. */
	private void announce(RestoreRun run, ProjectChange change) {
		change.scopes()
			.stream()
			.filter((scope) -> scope.type() == HoldScope.Type.PROJECT)
			.map((scope) -> ProjectId.at(new ProjectName(scope.owner(), scope.name()), run.home()))
			.forEach((project) -> this.changes.begins(new ProjectChanges.Change(project, ProjectChanges.Kind.RESTORE,
					run.context().caller(), change.by(), ""), run.report()::warn));
	}

	/** Writes the data under a journal, or rolls back. */
	private void write(RestoreRun run, RestoreJournal journal, DataOnlyPlan plan) {
		VolumeDetails unpacked = run.unpacked().volume();
		HostVolumes target = new HostVolumes(run.unpacked().host(), run.work());
		Hold hold = this.holds.take(journal.change());
		boolean isWritten = false;
		try {
			HelperContainer helper = journal.write(target.host(), run.work());
			new FolderFiller(target.host(), unpacked, run.work()).write(plan.folders());
			target.openFolders(unpacked);
			plan.volumes().forEach((volume) -> target.createLike(volume.spec(), ""));
			target.moveDataInto(journal.volumes(),
					(name) -> HostVolumes.folder(unpacked.name()) + "/" + HostVolumes.tree(name));
			isWritten = true;
			helper.close();
		}
		catch (RuntimeException ex) {
			List<String> notes = this.journals.end(run.work(), hold, isWritten);
			throw notes.isEmpty() ? ex
					: new EngineException(
							(ex instanceof EngineException known) ? known.errorCode() : ErrorCode.CONFLICT, run.home(),
							ex.getMessage() + ". The rollback reports: " + String.join(" ", notes), ex);
		}
		finally {
			hold.close();
		}
	}

}
