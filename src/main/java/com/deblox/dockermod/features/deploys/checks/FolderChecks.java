package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ModelDigest;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileVersions;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.FolderChange;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import tools.jackson.databind.JsonNode;

/**
 * Objects if the services would not get the files that the client has sent, or lose
 * others.
 */
record FolderChecks(ProjectFiles files) {

	/** Adds its findings to those of a plan. */
	void report(DeployPlan plan, RequestContext context) {
		DeployRequest request = plan.request();
		Findings findings = plan.findings();
		checkOutside(plan.project(), request, findings, context);
		checkMoved(plan.project(), plan);
		checkFolder(plan.project(), request, findings);
		if (!request.origin().isApply()) {
			FolderChange change = request.change(plan.model());
			findings.addAll(request.files().findings());
			change.reportTexts(plan.project().node(), findings);
			checkData(change, plan.model(), findings);
			checkWaitingTexts(plan, this.files.isHome(plan.project()) ? change.replacedTexts() : Map.of());
		}
	}

	/**
	 * Objects if compose reads the files in another way than the client's compose has.
	 * @param settings those of the node's model
	 */
	static void compare(Map<String, String> settings, JsonNode ofClient, String folder, Findings findings) {
		if (!ofClient.isMissingNode()) {
			List<String> names = ModelDigest.differences(settings, folder, ofClient);
			if (!names.isEmpty()) {
				findings.report(FindingKind.OTHER_COMPOSE, "The node's compose reads " + String.join(", ", names)
						+ " otherwise than 'docker compose config' in your folder: "
						+ "use the same version of compose on both, or write these values into the compose file.");
			}
		}
	}

	/**
	 * Objects if a file above the folder differs from the one that the host has there.
	 */
	private void checkOutside(ProjectId project, DeployRequest request, Findings findings, RequestContext context) {
		if (request.savesInFolder() && this.files.isHome(project)) {
			Map<String, String> sent = request.options().outside();
			this.files.readOutside(request.layout(), sent, context).forEach((name, text) -> {
				String path = UnixPaths.resolve(request.layout().folder(), name);
				if (!text.equals(sent.get(name))) {
					findings.report(FindingKind.UNDELIVERED_FILE,
							"The file " + path + " on " + project.node()
									+ " would not count, because this deploy has another " + name
									+ ": deploy with the text that the host has.");
				}
			});
		}
	}

	/**
	 * Objects if a container with changed files has moved to another host. It mounts a
	 * copy of the folder there, and a deploy changes only the folder of the home.
	 */
	private static void checkMoved(ProjectId project, DeployPlan plan) {
		plan.goal()
			.outdated()
			.stream()
			.flatMap((service) -> plan.containers().getOrDefault(service, List.of()).stream())
			.filter((row) -> !ProjectContainers.nodeOf(row).value().equals(project.node()))
			.forEach((row) -> row.mounts()
				.filter((mount) -> !mount.isVolume() && UnixPaths.isIn(mount.source(), List.of(plan.layout().folder())))
				.forEach((mount) -> plan.findings()
					.report(FindingKind.UNDELIVERED_FILE,
							row.name() + " mounts " + mount.source() + " of " + ProjectContainers.nodeOf(row)
									+ ", and the changed files are on " + project.node()
									+ ": copy them there, unless both hosts share the folder.")));
	}

	/**
	 * Objects if the folder on the host and the cluster's copy can differ, because of an
	 * outage of that host.
	 */
	private void checkFolder(ProjectId project, DeployRequest request, Findings findings) {
		StoredProject stored = this.files.stored(project);
		ProjectDraft draft = request.draft();
		String folder = request.layout().folder() + " on " + project.node();
		if (request.savesInFolder() && stored == null && !this.files.isHome(project)) {
			findings.report(FindingKind.HOST_SETTINGS, "Somebody has started the project from " + folder
					+ ", which is unavailable or full, and the cluster "
					+ "has no copy of it: make sure that your files have all its settings, such as those of .env.");
		}
		if (request.savesInFolder() && stored != null && stored.inFolder() != null && !request.origin().isRemote()) {
			stored.files().forEach((name, text) -> {
				String newer = Sha256.hex(text);
				if (!draft.files().getOrDefault(name, text).equals(text)
						&& !draft.versions().getOrDefault(name, newer).equals(newer)) {
					findings.report(FindingKind.OVERWRITTEN_FILE,
							"While " + project.node() + " was unavailable, " + stored.by() + " deployed another " + name
									+ " than that in " + request.layout().folder()
									+ ", and this would undo it: bring that file up to date.");
				}
			});
		}
	}

	/**
	 * Objects to a new mode or owner of a file that a service writes to. The service
	 * would get a fresh copy, and lose what it has written.
	 */
	private static void checkData(FolderChange change, ComposeModel model, Findings findings) {
		for (MountedFile file : model.files()) {
			if (!file.isPortable() && file.snapshot() == null
					&& file.text().equals(change.last().texts().get(file.name()))
					&& !change.wanted()
						.options()
						.modeOf(file.name(), file.text())
						.equals(change.last().options().modeOf(file.name(), file.text()))) {
				findings.report(FindingKind.WRITTEN_FILE, "The file " + file.name()
						+ " has another mode or owner, so its service would start "
						+ "again with your copy, and lose what it has written there: give the file its former mode and owner.");
			}
		}
	}

	/**
	 * Objects if the folder would get new files for a service that keeps its container.
	 * @param rewritten the services whose mounts a helper changes
	 */
	static void checkWaitingMounts(DeployPlan plan, Set<String> rewritten) {
		for (DeployStep step : plan.waiting()) {
			if (rewritten.contains(step.service()) && plan.request().origin().isRemote()) {
				objectToNew(plan, step, "mounted files: leave them as they were");
			}
		}
	}

	private static void checkWaitingTexts(DeployPlan plan, Map<String, String> replaced) {
		for (DeployStep step : plan.waiting()) {
			new FileVersions(plan.model()).of(step.service(), replaced)
				.keySet()
				.stream()
				.filter(replaced::containsKey)
				.forEach((name) -> objectToNew(plan, step, name + ": leave that file as it was"));
		}
	}

	private static void objectToNew(DeployPlan plan, DeployStep step, String advice) {
		plan.findings()
			.report(FindingKind.UNDELIVERED_FILE,
					"The service " + step.service() + " must wait, and its old container would get the new " + advice
							+ ", or deploy when all hosts are back.");
	}

}
