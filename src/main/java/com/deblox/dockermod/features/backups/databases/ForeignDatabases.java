package com.deblox.dockermod.features.backups.databases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.moves.MoveSelection;

/**
 * Finds the volumes and folders that a project mounts, and in which another project keeps
 * a {@link Database} or one with a dump. That project's backup has a consistent copy,
 * while this one would stop the database, or copy its open files.
 */
public record ForeignDatabases(MoveSelection selection, DataHost self) {

	/** Returns the reason to leave each of them out, by its name or path. */
	public Map<String, String> find() {
		Map<String, String> reasons = new HashMap<>();
		List<String> mounted = mounts().map(ForeignDatabases::sourceOf).toList();
		this.selection.others()
			.stream()
			.filter((row) -> this.selection.isProject() && row.hasLabel(Labels.PROJECT)
					&& row.mounts().anyMatch((mount) -> UnixPaths.isIn(sourceOf(mount), mounted)))
			.flatMap((row) -> Stream.ofNullable(this.self.client().find(row.id())))
			.forEach((other) -> storageOf(other)
				.filter((source) -> UnixPaths.isIn(source, mounted) && belongsTo(other, source))
				.forEach((source) -> reasons.put(source,
						"the backup of the project " + other.label(Labels.PROJECT) + " has its database")));
		return reasons;
	}

	private Stream<MountPoint> mounts() {
		return this.selection.containers().stream().flatMap(ContainerDetails::mounts);
	}

	private static String sourceOf(MountPoint mount) {
		return UnixPaths.clean(mount.sourceInSpec());
	}

	/** Two projects that write to the same data must not both leave it out. */
	private boolean belongsTo(ContainerDetails other, String source) {
		return mounts().noneMatch((mount) -> mount.isWritable() && UnixPaths.isIn(sourceOf(mount), List.of(source)))
				|| this.selection.volumes()
					.stream()
					.anyMatch((volume) -> volume.name().equals(source)
							&& volume.label(Labels.PROJECT).equals(other.label(Labels.PROJECT)));
	}

	/**
	 * Returns the volumes and folders with the database that a container's labels name.
	 */
	private Stream<String> storageOf(ContainerDetails container) {
		List<String> left = UnixPaths.split(BackupLabels.read(Labels.BACKUP_LEAVE, container, this.self));
		return pathsOf(container).stream()
			.flatMap((path) -> DatabasePaths.mountOf(container, path).stream())
			.filter((mount) -> !left.contains(mount.destination()))
			.map(ForeignDatabases::sourceOf);
	}

	private List<String> pathsOf(ContainerDetails container) {
		try {
			return BackupLabels.read(Labels.DUMP, container, this.self).isEmpty()
					? Database.of(container, this.self).map(Database::paths).orElse(List.of())
					: DatabasePaths
						.of(container, this.self.client().findImageOf(container),
								BackupLabels.read(Labels.DUMP_REPLACES, container, this.self))
						.all();
		}
		catch (EngineException ex) {
			// with a wrong label, the other project has no backup
			return List.of();
		}
	}

}
