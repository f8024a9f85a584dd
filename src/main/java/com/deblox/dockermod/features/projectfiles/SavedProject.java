package com.deblox.dockermod.features.projectfiles;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * The compose files of a project in the manifest of a backup. Its JSON is a stored
 * format.
 *
 * @param owner the user or the group that keeps the files, or an empty string for the
 * administrators
 * @param layout names compose files if the project has them in a folder of its host
 * @param files the contents by file name
 */
public record SavedProject(String name, String owner, ProjectLayout layout, Map<String, String> files) {

	/**
	 * Leaves out some paths of the host. Returns {@code null} if a compose file is among
	 * them.
	 */
	public @Nullable SavedProject without(List<String> paths) {
		Map<String, String> kept = new LinkedHashMap<>(this.files);
		kept.keySet().removeIf((file) -> UnixPaths.isIn(pathOf(file), paths));
		return (!kept.isEmpty() && kept.keySet().containsAll(this.layout.composeFiles()))
				? new SavedProject(this.name, this.owner, this.layout, kept) : null;
	}

	/**
	 * Returns the snapshots that a backup must carry. It has a folder of the host anyway.
	 */
	public List<SnapshotId> snapshots() {
		return this.layout.hasFilesOnHost() ? List.of() : List
			.copyOf(DeployOptions.of(this.files).snapshotsOf(new ProjectId(this.name, this.owner, "")).values());
	}

	/**
	 * Whether a path is among the files or snapshots of a project that has no folder on a
	 * host.
	 */
	public boolean carries(String path) {
		return !this.layout.hasFilesOnHost() && UnixPaths.isIn(path, List.of(this.layout
			.folder())) && (DeployOptions.of(this.files).isInSnapshot(UnixPaths.relativize(this.layout.folder(), path))
					|| this.files.keySet().stream().anyMatch((file) -> UnixPaths.isIn(pathOf(file), List.of(path))));
	}

	public String pathOf(String file) {
		return UnixPaths.clean(this.layout.folder() + "/" + file);
	}

	/** Leaves out the files, which can hold secrets. */
	@Override
	public String toString() {
		return "SavedProject[" + this.name + "]";
	}

}
