package com.deblox.dockermod.features.deploys.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.SnapshotProperties;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectFolders;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.StoredProject;

/**
 * Checks the snapshots of a deploy before anything changes.
 */
public record DeploySnapshots(Snapshots snapshots, SnapshotProperties limits, ProjectFiles files,
		ProjectFolders folders) {

	/**
	 * Refuses or objects, and returns the services whose mounts the deploy changes in the
	 * folder on the host.
	 */
	Set<String> check(ProjectId project, DeployRequest request, ComposeModel model, Findings findings) {
		StoredProject stored = this.files.stored(project);
		ProjectTree before = (stored != null) ? ProjectTree.of(stored.files()) : ProjectTree.EMPTY;
		List<String> changed = request.files().wanted().changedSnapshots(before).toList();
		if (!changed.isEmpty() && request.rollbackTo() == null) {
			checkLimit(project, request.options());
		}
		for (String path : changed) {
			if (request.savesInFolder()) {
				checkOnHost(project, request, path, findings);
			}
			if ((before.options().snapshots().containsKey(path) || before.texts().containsKey(path))
					&& model.files().stream().anyMatch((file) -> !file.isPortable() && file.name().equals(path))) {
				findings.report(FindingKind.WRITTEN_FILE, "The file " + path
						+ " has changed, so its service would start again with this copy, and lose what it has written there: "
						+ "mount it with :ro if it holds no data.");
			}
		}
		if (!request.origin().isApply() && !request.savesInFolder()) {
			checkDropped(project, model, findings);
		}
		return findOutdated(project, request, model, before, findings);
	}

	private Set<String> findOutdated(ProjectId project, DeployRequest request, ComposeModel model, ProjectTree before,
			Findings findings) {
		List<String> paths = new ArrayList<>();
		if (request.savesInFolder()) {
			this.folders.preview(project, request.change(model), findings)
				.forEach((path) -> paths.add(UnixPaths.resolve(model.folder(), path)));
		}
		// a container keeps the folder that a build has deleted
		Map<String, String> inodes = request.options().inodes();
		before.options().inodes().forEach((path, inode) -> {
			if (!inodes.getOrDefault(path, inode).equals(inode)) {
				paths.add(UnixPaths.resolve(model.folder(), path));
			}
		});
		return model.services()
			.keySet()
			.stream()
			.filter((service) -> model.sourcesOf(service)
				.filter((source) -> UnixPaths.isIn(source, List.of(model.folder())))
				.anyMatch((source) -> UnixPaths.isIn(source, paths)
						|| paths.stream().anyMatch((path) -> path.startsWith(source + "/"))))
			.collect(Collectors.toSet());
	}

	/** Checks that the folder on the host can get a snapshot that has changed. */
	private void checkOnHost(ProjectId project, DeployRequest request, String path, Findings findings) {
		String folder = request.layout().folder();
		if (!this.files.isHome(project)) {
			throw new EngineException(ErrorCode.CONFLICT, null, "This deploy changes " + path + ", which belongs into "
					+ folder + " on " + project.node()
					+ ", and that host is unavailable or full: leave those files as they were, or deploy when it is back");
		}
		if (request.origin().isRemote() && UnixPaths.isIn(path, List.of(".."))
				&& request.options().snapshots().containsKey(path)) {
			findings.report(FindingKind.UNDELIVERED_FILE,
					"A service would mount " + UnixPaths.resolve(folder, path) + " as " + project.node()
							+ " has it, because no deploy writes above the project's folder: copy " + path
							+ " there yourself.");
		}
	}

	/**
	 * Objects if a path of the host would take the place of files that the last deploy
	 * has sent.
	 */
	private void checkDropped(ProjectId project, ComposeModel model, Findings findings) {
		List<String> had = this.files.mounted(project)
			.stream()
			.filter((file) -> file.secret() == null)
			.map((file) -> UnixPaths.resolve(model.folder(), file.name()))
			.filter((path) -> model.files()
				.stream()
				.noneMatch((file) -> UnixPaths.isIn(path, List.of(UnixPaths.resolve(model.folder(), file.name())))))
			.toList();
		model.services()
			.keySet()
			.forEach((service) -> model.sourcesOf(service)
				.filter((source) -> had.contains(source) || (source.startsWith(model.folder() + "/")
						&& had.stream().anyMatch((path) -> path.startsWith(source + "/"))))
				.forEach((source) -> findings.report(FindingKind.UNDELIVERED_FILE, "The last deploy has sent "
						+ UnixPaths.relativize(model.folder(), source) + ", and this one does not, so the service "
						+ service + " would get " + source
						+ " of the host, which can be empty: check that your folder has it, and that it is mounted with :ro.")));
	}

	private void checkLimit(ProjectId project, DeployOptions options) {
		SnapshotLimit limit = this.limits.of(project.owner());
		long count = 0;
		long bytes = 0;
		for (SnapshotId snapshot : options.snapshotsOf(project).values()) {
			Snapshot index = this.snapshots.index(snapshot);
			// the command ends a chunk only when it is full, or with a file
			count += Math.max(index.entries().size(), index.chunks().size() - index.size() / Snapshot.LARGEST_CHUNK);
			bytes += index.size();
			if (!limit.allows(count, bytes)) {
				throw new EngineException(ErrorCode.TOO_LARGE, null,
						"The project mounts too much, because " + limit.explain());
			}
		}
	}

}
