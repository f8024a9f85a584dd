package com.deblox.dockermod.features.deploys.checks;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;

/**
 * Finds the services that would start on a new, empty folder of the home in the place of
 * one that the client has. Only administrators may look at the folders of a host.
 */
record MissingData(ProjectFiles files, ProjectId project, DeployPlan plan) {

	void report(DeployRequest request, RequestContext context) {
		if (!context.caller().isAdmin() || !this.files.isHome(this.project)) {
			return;
		}
		reportUnsent(request, context);
	}

	/**
	 * Objects to the folders that have files on the client, that it takes for data, and
	 * that the host lacks.
	 */
	private void reportUnsent(DeployRequest request, RequestContext context) {
		List<String> names = request.extras()
			.data()
			.valueStream()
			.filter((name) -> request.origin().isRemote())
			.map((name) -> name.asString(""))
			.toList();
		String folder = this.plan.layout().folder();
		List<String> inside = names.stream().filter((name) -> !UnixPaths.isIn(name, List.of(".."))).toList();
		List<String> missing = new ArrayList<>(
				inside.isEmpty() ? inside : this.files.findMissing(folder, inside, context));
		names.stream().filter((name) -> !inside.contains(name)).filter((name) -> {
			String path = UnixPaths.resolve(folder, name);
			return !this.files
				.findMissing(UnixPaths.parent(path), List.of(path.substring(path.lastIndexOf('/') + 1)), context)
				.isEmpty();
		}).forEach(missing::add);
		if (!missing.isEmpty()) {
			this.plan.findings()
				.report(FindingKind.UNDELIVERED_FILE, "A service would get an empty folder in the place of your "
						+ String.join(", ", missing)
						+ ", because a folder that a service may write to is not sent: add :ro to its mounts, or copy it to "
						+ this.plan.layout().folder() + " on " + this.project.node() + ".");
		}
	}

}
