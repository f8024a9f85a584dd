package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Restores a project as a deploy of its saved version, with data. A dry run ends after
 * the plan.
 */
record RestoreDeploy(RestoreOrder order, SavedProject saved) {

	/**
	 * Runs the restore, and fills its report.
	 * @param copy turns the archive into that of a copy, or is {@code null}
	 */
	void run(@Nullable ProjectCopy copy) {
		ProjectBackups projects = this.order.services().projectBackups();
		RestoreSelection choice = this.order.choice();
		RestoreReport report = this.order.report();
		checkOptions();
		projects.checkHome(this.saved, choice.replaces());
		this.order.saved().checkSecrets(this.order.manifest(), true, report::warn);
		this.order.saved().storeSnapshots(this.order.manifest(), this.order.unpacked());
		if (copy != null) {
			copy.warnings().forEach(report::warn);
			if (!choice.dryRun()) {
				copy.prepare(this.order.unpacked(), this.order.context().caller(), report::warn);
			}
		}
		SavedProject project = (copy != null) ? this.saved : projects.toDeploy(this.saved, this.order);
		ProjectStarts.Preview deploy = projects.preview(project,
				(copy != null && choice.dryRun()) ? copy.originalName() : null, this.order.context());
		RestorePlan plan = new RestorePlan(this.order, project, deploy);
		deploy.findings().warnings().forEach(report::warn);
		DockerFormat.texts(this.order.manifest().path(BackupTrailer.DRIFT)).forEach(report::fail);
		plan.parts()
			.forEach((part) -> report.add(part.node(), part.volumes().keySet(), part.folders().keySet(),
					part.replaced()));
		report.put("services", deploy.actions());
		if (choice.dryRun()) {
			deploy.findings().objections().forEach(report::fail);
			this.order.services().images().preview(this.order);
			report.put("loaded", plan.loadable());
		}
		else {
			boolean isTry = copy != null && copy.isNightly();
			deploy(project, deploy, plan, isTry);
			if (isTry) {
				reportUnchecked(projects.containersOf(project));
			}
		}
	}

	/** Without a health check, a service can fail on its data after the try has ended. */
	private void reportUnchecked(List<ContainerSummary> containers) {
		String services = containers.stream()
			.filter((row) -> row.status().equals("running") && !row.statusText().contains("health"))
			.map((row) -> row.label(Labels.SERVICE))
			.distinct()
			.sorted()
			.collect(Collectors.joining(", "));
		if (!services.isEmpty()) {
			this.order.report()
				.warn(BackupTrailer.NOT_TRIED + "Without a health check, the try shows only the start of " + services
						+ ".");
		}
	}

	private void checkOptions() {
		RestoreSelection choice = this.order.choice();
		JsonNode manifest = this.order.manifest();
		checkKnown("--service", choice.services(), this.order.saved().containers().stream());
		checkKnown("--load", choice.loads().keySet(),
				DumpRestore.of(manifest)
					.stream()
					.flatMap((dump) -> Stream.ofNullable(this.order.saved().containerOf(dump))));
		if (choice.replaces() && !manifest.has("mounts")) {
			throw RestoreCheck.refusal(
					"an older version made this archive, which does not say what the services have mounted: remove the project and its data, and use --start");
		}
	}

	private static void checkKnown(String option, Collection<String> named, Stream<SavedContainer> possible) {
		List<String> services = possible.map(SavedContainer::service).distinct().sorted().toList();
		named.stream().filter((name) -> !services.contains(name)).findFirst().ifPresent((name) -> {
			throw BadRequests.badRequest(option + " " + BadRequests.shown(name) + " matches nothing in the archive: "
					+ (services.isEmpty() ? "remove it" : "name " + String.join(" or ", services)));
		});
	}

	private void deploy(SavedProject project, ProjectStarts.Preview deploy, RestorePlan plan, boolean isTry) {
		ProjectBackups projects = this.order.services().projectBackups();
		RestoreReport report = this.order.report();
		this.order.progress()
			.accept(JsonNodeFactory.instance.objectNode()
				.put("project", project.name())
				.put("dockerInstance", this.order.home().value()));
		Map<String, String> images = this.order.services()
			.images()
			.provide(this.order, deploy.model(), ProjectStarts.asOwner(project.owner(), this.order.context()).caller());
		projects.moveHere(project);
		RestoredData data = new RestoredData(this.order, project, plan, deploy.containers());
		ProjectStarts.Outcome outcome = projects.restore(project, images, data, this.order.progress(),
				this.order.context());
		if (!outcome.hasData()) {
			// not each client follows the output, which names the volumes that stay
			throw DataHost.refusal("The project " + project.name() + " is not restored. " + outcome.error()
					+ outcome.output()
						.stream()
						.filter((line) -> line.contains(data.work()))
						.map("\n"::concat)
						.collect(Collectors.joining()));
		}
		report.put("loaded", data.loaded());
		report.put("started", outcome.error() == null);
		data.formerVolume().ifPresent((volume) -> report.put("former", volume));
		if (outcome.error() != null && isTry) {
			// the job removes the copy at once, so no advice about it would help
			report.fail(outcome.error());
			return;
		}
		if (outcome.error() != null && !data.unloaded().isEmpty()) {
			report.fail("The database of "
					+ data.unloaded().stream().map(SavedDump::container).collect(Collectors.joining(", "))
					+ " is not restored, and its storage can have a part of its dump, so do not deploy "
					+ project.name() + ". The other data is restored. Fix this, and repeat the restore with --replace: "
					+ outcome.error());
			return;
		}
		data.unloaded()
			.forEach((dump) -> report.fail(DumpRestore.unloaded(dump, "the compose files do not start its container")));
		boolean hasAllVolumes = checkAnonymousVolumes(plan, projects.containersOf(project));
		if (outcome.error() != null) {
			boolean mustBuild = deploy.model()
				.services()
				.entrySet()
				.stream()
				.anyMatch((service) -> service.getValue().has("build") && !images.containsKey(service.getKey()));
			report.fail("The data is restored, but the project " + project.name() + " does not run. Fix this, and "
					+ (!hasAllVolumes ? "repeat the restore with --replace"
							: mustBuild ? "build its images with 'dockermod deploy' in its folder"
									: "run 'dockermod projects apply " + project.name() + "'")
					+ ": " + outcome.error());
		}
	}

	/** No later deploy finds an anonymous volume that no container mounts. */
	private boolean checkAnonymousVolumes(RestorePlan plan, List<ContainerSummary> containers) {
		List<String> mounted = containers.stream().flatMap(ContainerSummary::volumes).toList();
		List<String> errors = new ArrayList<>();
		plan.anonymousVolumes().forEach((replica, volumes) -> volumes.forEach((path, volume) -> {
			if (!mounted.contains(volume)) {
				errors.add("The replica " + replica + " has not got its volume " + volume + " at " + path
						+ ": mount it by this name.");
			}
		}));
		errors.forEach(this.order.report()::fail);
		return errors.isEmpty();
	}

}
