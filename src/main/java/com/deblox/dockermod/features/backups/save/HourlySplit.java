package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/**
 * How the data of a backup divides into what needs a stop and what does not. Its JSON is
 * part of a preview, and of the format between nodes.
 *
 * @param deferred the names of the volumes and the paths whose copy needs a stop
 * @param hasRest whether there is other data
 * @param obstacle why that data cannot be saved alone, or an empty string
 */
public record HourlySplit(List<String> deferred, boolean hasRest, String obstacle) {

	/**
	 * Divides the data of one host.
	 * @param written the mounts because of which containers would stop
	 * @param data the trees that can change
	 */
	static HourlySplit of(List<MountPoint> written, List<MountReport> reports, List<String> data,
			List<SavedDump> dumps) {
		List<String> deferred = written.stream().flatMap((mount) -> sourcesOf(mount, reports)).distinct().toList();
		List<String> trees = deferred.stream()
			.flatMap((source) -> source.startsWith("/") ? MovedFolder.treesOf(List.of(source)).stream()
					: Stream.of(source, SavedVolume.nameOfCopy(source)).map(HostVolumes::tree))
			.toList();
		// the night can have the files of that database, on top of which no dump belongs
		String obstacle = dumps.stream()
			.filter((dump) -> dump.replaces().stream().anyMatch((tree) -> UnixPaths.isIn(tree, trees)))
			.map((dump) -> "the database of " + dump.container() + " lies among the data that needs a stop")
			.findFirst()
			.orElse("");
		return new HourlySplit(deferred,
				!dumps.isEmpty() || data.stream().anyMatch((tree) -> !UnixPaths.isIn(tree, trees)), obstacle);
	}

	/** A link leads to another path, and a volume can stand for a folder. */
	private static Stream<String> sourcesOf(MountPoint mount, List<MountReport> reports) {
		List<String> folders = reports.stream()
			.filter((report) -> report.source().equals(mount.sourceInSpec()))
			.flatMap((report) -> Stream.ofNullable(report.copy()))
			.flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)))
			.toList();
		return mount.isBind() ? Stream.concat(Stream.of(MovedFolder.pathOf(mount)), folders.stream())
				: folders.isEmpty() ? Stream.of(mount.name()) : folders.stream();
	}

	/** Adds the data of a further host. */
	HourlySplit and(HourlySplit other) {
		return new HourlySplit(
				Stream.concat(this.deferred.stream(), other.deferred.stream()).distinct().sorted().toList(),
				this.hasRest || other.hasRest, this.obstacle.isEmpty() ? other.obstacle : this.obstacle);
	}

	/** No restore could start an archive without the compose files. */
	HourlySplit keeping(SavedProject project) {
		return project.equals(project.without(this.deferred)) ? this : new HourlySplit(this.deferred, this.hasRest,
				"its compose files lie among the data that needs a stop");
	}

}
