package com.deblox.dockermod.features.backups.restore;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.backups.databases.DumpCommands;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/** Carries out a {@link RestorePlan} as a deploy, and reports how that has ended. */
public record RestoreDeployer(DataHosts hosts, ProjectAdoption projects, BackupImages images, FormerManifest former,
		DumpLoader dumps, RestoredLosses losses, MountMemory mounts) {

	/**
	 * Deploys the project with its data.
	 * @param copy the copy that the project is, or {@code null}
	 */
	void deploy(RestoreRun run, SavedProject project, ProjectStarts.Preview deploy, RestorePlan plan,
			@Nullable ProjectCopy copy) {
		RestoreReport report = run.report();
		run.progress()
			.accept(JsonNodeFactory.instance.objectNode()
				.put("project", project.name())
				.put("dockerInstance", run.home().value()));
		Map<String, String> images = this.images.provide(run, deploy.model(),
				ProjectStarts.asOwner(project.owner(), run.context()).caller());
		this.projects.moveHere(project);
		BackupManifest formerData = this.former.describe(run, project, plan, deploy.containers());
		DeployDataSteps data = new DeployDataSteps(run, project, plan, formerData, this.hosts, this.projects,
				this.dumps);
		plan.parts().forEach((part) -> this.mounts.restoring(part.node(), part.sources()));
		ProjectStarts.Outcome outcome = this.projects.restore(project, images, data, run.progress(), run.context());
		// a copy would lack the data of a skipped service
		String advice = (copy != null) ? "" : adviseSkip(data);
		if (!outcome.hasData()) {
			// not each client follows the output, which names the volumes that stay
			throw DataHost.refusal("The project " + project.name() + " is not restored. " + outcome.error()
					+ outcome.output()
						.stream()
						.filter((line) -> line.contains(data.work()))
						.map("\n"::concat)
						.collect(Collectors.joining())
					+ advice);
		}
		report.put("loaded", data.loaded());
		report.put("started", outcome.error() == null);
		data.formerVolume().ifPresent((volume) -> report.put("former", volume));
		if (outcome.error() != null && copy != null && copy.isNightly()) {
			// the nightly run removes the copy at once, so no advice about it would help
			report.fail(outcome.error());
			return;
		}
		if (outcome.error() != null && !data.unloaded().isEmpty()) {
			report.fail("The database of "
					+ data.unloaded().stream().map(SavedDump::container).collect(Collectors.joining(", "))
					+ " is not restored, and its storage can have a part of its dump, so do not deploy "
					+ project.name() + ". The other data is restored. Fix this, and repeat the restore with --replace: "
					+ outcome.error() + advice);
			return;
		}
		data.unloaded()
			.forEach(
					(dump) -> report.fail(DumpCommands.unloaded(dump, "the compose files do not start its container")));
		this.losses.deployed(run, project, plan);
		plan.parts()
			.forEach((part) -> this.mounts.restored(new ProjectName(project.owner(), project.name()), part.node(),
					part.sources()));
		boolean hasAllVolumes = checkAnonymousVolumes(plan, this.projects.containersOf(project), report);
		if (outcome.error() != null) {
			report.fail("The data is restored, but the project " + project.name() + " does not run. Fix this, and "
					+ (hasAllVolumes ? adviseStart(project, deploy, images) : "repeat the restore with --replace")
					+ ": " + outcome.error());
		}
	}

	private static String adviseStart(SavedProject project, ProjectStarts.Preview deploy, Map<String, String> images) {
		boolean mustBuild = deploy.model()
			.services()
			.entrySet()
			.stream()
			.anyMatch((service) -> service.getValue().has("build") && !images.containsKey(service.getKey()));
		return mustBuild ? "build its images with 'dockermod deploy' in its folder"
				: "run 'dockermod projects apply " + project.name() + "'";
	}

	/** Names the command, because the --skip of 'cluster restore' takes projects. */
	private static String adviseSkip(DeployDataSteps data) {
		List<String> failed = data.failed().stream().filter((service) -> !data.skipped().contains(service)).toList();
		return failed.isEmpty() ? "" : "\nTo restore the data and leave " + String.join(", ", failed)
				+ " stopped, add --skip " + String.join(" --skip ", failed) + " to 'dockermod backups restore'.";
	}

	/** No later deploy finds an anonymous volume that no container mounts. */
	private static boolean checkAnonymousVolumes(RestorePlan plan, List<ContainerSummary> containers,
			RestoreReport report) {
		List<String> mounted = containers.stream().flatMap(ContainerSummary::volumes).toList();
		List<String> errors = new ArrayList<>();
		plan.anonymousVolumes().forEach((replica, volumes) -> volumes.forEach((path, volume) -> {
			if (!mounted.contains(volume)) {
				errors.add("The replica " + replica + " has not got its volume " + volume + " at " + path
						+ ": mount it by this name.");
			}
		}));
		errors.forEach(report::fail);
		return errors.isEmpty();
	}

}
