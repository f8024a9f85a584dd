package com.deblox.dockermod.features.backups.plan;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * An archive, and what the client wants of it.
 *
 * @param home the node that has unpacked it
 * @param project the compose files, or {@code null} if the archive has none
 * @param containers the containers of the services
 */
public record RestoreRequest(BackupManifest manifest, RestoreOptions options, NodeName home,
		@Nullable SavedProject project, List<SavedContainer> containers, List<DataMount> mounts) {

	public static RestoreRequest of(BackupManifest manifest, RestoreOptions options, NodeName home) {
		return new RestoreRequest(manifest, options, home, manifest.project(SavedProject.class).orElse(null),
				manifest.containers().stream().filter((container) -> !container.service().isEmpty()).toList(),
				DataMount.allOf(manifest));
	}

	/** Returns the volumes of the archive that the restore creates or fills. */
	public List<SavedVolume> volumes() {
		List<String> emptied = dumps().stream().flatMap((dump) -> dump.replaces().stream()).toList();
		return this.manifest.volumes()
			.stream()
			.filter((volume) -> !this.options.leave().contains(volume.name()))
			// Skip a volume that a dump replaces, unless this restore loads it there.
			.filter((volume) -> !emptied.contains(HostVolumes.tree(volume.name()))
					|| (this.options.starts() && !volume.isCopy()))
			.filter((volume) -> this.options.starts() || !needsStart().contains(volume.name()))
			// Skip the volume of the project's files, because its next start fills it.
			.filter((volume) -> !(this.manifest.hasProject() && FileVolume.isName(volume.copyOf())))
			.toList();
	}

	/**
	 * Returns the volumes that only a database mounts, and of which its dump replaces a
	 * part. They wait for {@code --start}, which would refuse existing ones, unless it
	 * cannot start this archive.
	 */
	List<String> needsStart() {
		if (!this.manifest.hasProject()) {
			return List.of();
		}
		return dumps().stream()
			.flatMap((dump) -> this.manifest.volumes()
				.stream()
				.filter((volume) -> !volume.isCopy())
				.map(SavedVolume::name)
				.filter((name) -> dump.replaces()
					.stream()
					.anyMatch((tree) -> tree.startsWith(HostVolumes.tree(name) + "/")))
				.filter((name) -> this.manifest.mounts()
					.stream()
					.filter((mount) -> mount.source().equals(name))
					.allMatch((mount) -> mount.container().equals(dump.container()))))
			.toList();
	}

	/** Returns the folders of the archive that the client has not left out. */
	public List<String> folders() {
		return this.manifest.folders().stream().filter((path) -> !isLeft(path)).toList();
	}

	boolean isLeft(String path) {
		return UnixPaths.isIn(path, this.options.leave());
	}

	/** Whether containers could write to a folder of the archive. */
	boolean wasWritten(String folder) {
		return this.manifest.writtenFolders().contains(folder);
	}

	/** Returns the folders with the copy of a database, which must be empty. */
	public List<DataMount> databaseFolders() {
		return this.manifest.mounts()
			.stream()
			.filter((mount) -> mount.hasDatabase() && this.options.folders() && !this.options.replaces())
			.map(DataMount::of)
			.filter((mount) -> MovedFolder.pathOfTree(mount.tree()) != null && !isLeft(mount.source()))
			.toList();
	}

	/** Whether a folder of the archive has the compose files. */
	boolean liesIn(String folder) {
		return this.project != null && this.project.layout().hasFilesOnHost()
				&& UnixPaths.isIn(this.project.layout().folder(), List.of(folder));
	}

	/** Returns the dumps, and refuses a name that could lead out of the archive. */
	public List<SavedDump> dumps() {
		List<SavedDump> dumps = this.manifest.dumps();
		dumps.forEach((dump) -> RestoreRefusals.checkName("container", dump.container()));
		return dumps;
	}

	@Nullable SavedContainer containerOf(SavedDump dump) {
		return this.containers.stream().filter((one) -> one.name().equals(dump.container())).findFirst().orElse(null);
	}

	/** Returns the project to start, and refuses the options that do not fit it. */
	public SavedProject projectToStart() {
		if (this.project == null) {
			throw RestoreRefusals.because(this.options.replaces()
					? "--replace needs a project's compose files, which the archive lacks: save today's data with 'dockermod backups create', remove it, and restore with --folders in place of --replace"
					: "the archive names no compose files. It is not of a project, an older version "
							+ "made it, or they were not all in the project's folder on its host: restore it with --folders in "
							+ "place of --start, and run 'docker compose up -d'");
		}
		checkOptions();
		return this.project;
	}

	private void checkOptions() {
		checkKnown("--service", this.options.onlyFills() ? List.of() : this.options.services(),
				this.containers.stream().map(SavedContainer::service));
		checkKnown("--load", this.options.loads().keySet(),
				dumps().stream().flatMap((dump) -> Stream.ofNullable(containerOf(dump))).map(SavedContainer::service));
		if (this.options.replaces() && !this.manifest.listsMounts()) {
			throw RestoreRefusals.because(
					"an older version made this archive, which does not say what the services have mounted: remove the project and its data, and use --start");
		}
	}

	static void checkKnown(String option, Collection<String> named, Stream<String> possible) {
		List<String> services = possible.distinct().sorted().toList();
		named.stream().filter((name) -> !services.contains(name)).findFirst().ifPresent((name) -> {
			throw BadRequests.badRequest(option + " " + BadRequests.shown(name) + " matches nothing in the archive: "
					+ (services.isEmpty() ? "remove it" : "name " + String.join(" or ", services)));
		});
	}

	/** Returns the paths inside a mount that the client has left out. */
	public List<String> leftIn(DataMount mount) {
		return this.options.leave().stream().filter((left) -> left.startsWith(mount.source() + "/")).toList();
	}

}
