package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Refuses a relative path that leaves a folder which the cluster has chosen. The folders
 * of all such projects lie side by side, so {@code ../data} would be the same for each.
 *
 * @param existing the containers of the project
 * @param saved loads the model of its stored files, if it has any
 */
record OuterPaths(DeployRequest request, Map<String, List<ContainerSummary>> existing,
		Supplier<Optional<ComposeModel>> saved) {

	private static final String REMEDY = "use a volume or an absolute path, or deploy a compose.yaml at the top of the "
			+ "repository that names your files under 'include'";

	/**
	 * Only reports a path that the project has already, so that its data stays there.
	 * @param leadsOutside selects the paths of the host to which such a path leads
	 */
	void check(ComposeModel model, Predicate<String> leadsOutside, Findings findings) {
		List<String> paths = withTasks(model).filter(leadsOutside).distinct().sorted().toList();
		if (paths.isEmpty() || this.request.layout().hasFilesOnHost()) {
			return;
		}
		Set<String> used = Stream
			.concat(ProjectContainers.rowsOf(this.existing)
				.stream()
				.flatMap(ContainerSummary::mounts)
				.map(MountPoint::source), this.saved.get().stream().flatMap(OuterPaths::withTasks))
			.collect(Collectors.toSet());
		boolean isFormer = this.request.rollbackTo() != null || this.request.origin() == Origin.BACKUP;
		for (String path : paths) {
			String fault = "The path " + UnixPaths.relativize(model.folder(), path) + " leaves the project's folder "
					+ model.folder() + ", and other projects can get the same " + path;
			if (isFormer || used.contains(path)) {
				findings.report(FindingKind.SHARED_FOLDER,
						fault + ". Its data stays there: move it to a folder of its own, and mount that.");
			}
			else if (pathsOf(model).anyMatch(path::equals)) {
				throw BadRequests.badRequest(fault + ": " + REMEDY);
			}
			else {
				findings.report(FindingKind.SHARED_FOLDER, fault + ", once somebody runs its service: " + REMEDY + ".");
			}
		}
	}

	private static Stream<String> withTasks(ComposeModel model) {
		return Stream.concat(Stream.of(model), model.tasks().values().stream()).flatMap(OuterPaths::pathsOf);
	}

	private static Stream<String> pathsOf(ComposeModel model) {
		return Stream
			.concat(model.services().keySet().stream().flatMap(model::sourcesOf),
					model.all("volumes").map((volume) -> ComposeText.of(volume.at("/driver_opts/device"))))
			.map(UnixPaths::clean);
	}

}
