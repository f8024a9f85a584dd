package com.deblox.dockermod.features.backups.restore;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.backups.plan.StartFacts;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;

/**
 * Restores a project as a deploy of its saved version, with data. It first looks, then
 * decides, and then acts. A dry run ends after the plan.
 */
public record StartingRestore(ProjectAdoption projects, RestoreSecrets secrets, Snapshots snapshots,
		RestoreSurvey survey, ProjectCopies copies, BackupImages images, RestoreDeployer deployer,
		RestoredLosses losses) {

	/** Finds the home of a project that must start under its own name. */
	Optional<NodeName> findHome(RestoreRequest request) {
		RestoreOptions options = request.options();
		return Optional.ofNullable(request.project())
			.filter((project) -> options.starts() && options.copy() == null)
			.flatMap((project) -> this.projects.findHome(project, options.replaces()));
	}

	/**
	 * Runs the restore, and fills its report.
	 * @param copy turns the archive into that of a copy, or is {@code null}
	 */
	void run(RestoreRun run, @Nullable ProjectCopy copy) {
		StartFacts facts = look(run, copy);
		RestorePlan plan = RestorePlan.of(run.request(), facts);
		this.losses.check(run, facts.project(), plan);
		if (run.options().dryRun()) {
			reportPlan(run, plan, facts.deploy());
			facts.deploy().findings().objections().forEach(run.report()::fail);
			this.images.preview(run);
			run.report().put("loaded", plan.loadable());
			return;
		}
		if (copy != null) {
			this.copies.prepare(copy, run);
		}
		reportPlan(run, plan, facts.deploy());
		this.deployer.deploy(run, facts.project(), facts.deploy(), plan, copy);
		if (copy != null && copy.isNightly()) {
			reportUnchecked(this.projects.containersOf(facts.project()), run.report());
		}
	}

	/** Refuses a project that cannot be deployed here, and surveys the hosts. */
	private StartFacts look(RestoreRun run, @Nullable ProjectCopy copy) {
		SavedProject saved = run.request().projectToStart();
		this.projects.checkHome(saved, run.options().replaces());
		this.secrets.check(run.request(), run.report()::warn);
		run.storeBlobs(this.snapshots);
		SavedProject project = (copy != null) ? saved : this.projects.toDeploy(saved, run);
		return this.survey.forStart(run, project,
				this.projects.preview(project, (copy != null) ? copy.original().name() : null, run.context()));
	}

	private static void reportPlan(RestoreRun run, RestorePlan plan, ProjectStarts.Preview deploy) {
		RestoreReport report = run.report();
		report.addNotes(plan.notes());
		deploy.findings().warnings().forEach(report::warn);
		run.manifest().drift().forEach(report::fail);
		plan.parts()
			.forEach((part) -> report.add(part.node(), part.volumes().keySet(), part.folders().keySet(),
					part.replaced()));
		report.put("services", deploy.actions());
		report.put("skipped", run.options().skipped());
	}

	/** Without a health check, a service can fail on its data after the try has ended. */
	private static void reportUnchecked(List<ContainerSummary> containers, RestoreReport report) {
		String services = containers.stream()
			.filter((row) -> row.status().equals("running") && !row.statusText().contains("health"))
			.map((row) -> row.label(Labels.SERVICE))
			.distinct()
			.sorted()
			.collect(Collectors.joining(", "));
		if (!services.isEmpty()) {
			report.warn(BackupTrailer.NOT_TRIED + "Without a health check, the trial shows only the start of "
					+ services + ".");
		}
	}

}
