package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.RemapCheck;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Writes the folders of an unpacked backup to their paths on this host. It writes only
 * what is missing there, and refuses if a file differs.
 *
 * @param unpacked the helper that has the backup
 * @param volume the volume of that helper
 * @param work the id of the restore
 * @param existing the folders that have files on this host already
 */
record FolderRestore(HelperContainer unpacked, VolumeDetails volume, String work, List<MovedFolder> folders,
		List<MovedFolder> existing) {

	private static final String FILLER = "folders";

	/**
	 * Checks the paths, and changes nothing.
	 * @param paths the folders of the manifest
	 * @param isOwn whether a path holds the project, and is restored even in a system
	 * folder
	 * @param skipped gets each system path that is not restored, and whether it is a
	 * folder
	 */
	static FolderRestore plan(HelperContainer unpacked, VolumeDetails volume, String work, List<String> paths,
			Predicate<String> isOwn, BiConsumer<String, Boolean> skipped) {
		FolderRestore plan = new FolderRestore(unpacked, volume, work, new ArrayList<>(), new ArrayList<>());
		if (paths.isEmpty()) {
			return plan;
		}
		paths.forEach((path) -> checkPath(path, paths));
		DataHost host = unpacked.host();
		RemapCheck.of(host).checkRestore(paths);
		DiskSurvey present = DiskSurvey.take(host, work, new DiskSurvey.Question(paths, 0));
		List<String> types = unpacked
			.open(paths.stream().map((path) -> new MovedFolder(path, true).tree()).toList(), "types")
			.text()
			.lines()
			.toList();
		for (int i = 0; i < paths.size(); i++) {
			String path = paths.get(i);
			DiskSurvey.Entry there = present.get(path);
			if (there.hasContent() && HostPaths.isOfSystem(path) && !isOwn.test(path)) {
				skipped.accept(path, there.folder());
				continue;
			}
			MovedFolder folder = new MovedFolder(path, !there.exists() || !there.folder() || !types.get(i).equals("d"));
			plan.folders.add(folder);
			if (there.hasContent()) {
				plan.existing.add(folder);
			}
		}
		return plan;
	}

	/**
	 * Refuses unsafe paths. These include nested folders, because in a forged archive the
	 * outer one could be a link that leads the inner one anywhere.
	 */
	static void checkPath(String path, List<String> all) {
		if (!path.startsWith("/") || !UnixPaths.clean(path).equals(path) || HostPaths.isOfHost(path)
				|| all.stream().filter((other) -> UnixPaths.isIn(path, List.of(other))).count() > 1) {
			throw BadRequests.badRequest("The manifest.json names the folder \"" + BadRequests.shown(path)
					+ "\", which a restore does not write: leave it out (--leave), and unpack it with tar");
		}
	}

	/** Refuses what {@link #write} could not do, and changes nothing. */
	void check(List<String> leave) {
		checkMatched(leave);
		if (!this.existing.isEmpty()) {
			compare("compare", this.existing, leave).close();
		}
	}

	/** Refuses to leave out a part of a folder that the backup does not have. */
	private void checkMatched(List<String> leave) {
		List<String> paths = this.folders.stream().map(MovedFolder::path).toList();
		List<String> inside = leave.stream().filter((left) -> UnixPaths.isIn(left, paths)).toList();
		if (!inside.isEmpty()) {
			List<String> absent = List.of(this.unpacked
				.open(inside.stream().map((left) -> new MovedFolder(left, false).tree()).toList(), "absent")
				.text()
				.split("\0", -1));
			MoveOrder.checkMatched(
					inside.stream().filter((left) -> absent.contains(new MovedFolder(left, false).tree())).toList(),
					"the archive");
		}
	}

	/** Writes the folders without some paths. */
	void write(List<String> leave) {
		if (!this.folders.isEmpty()) {
			compare(FILLER, this.folders, leave).open(trees(this.folders), "fill").text();
		}
	}

	/**
	 * Ends a {@link #write}, whose command goes on without its node. It spares an idle
	 * helper the restart, which can fail on a full disk.
	 * @return its running helper, or {@code null} if that has never run
	 */
	static @Nullable HelperContainer interrupt(DataHost host, String work) {
		HelperContainer helper = HelperContainer.of(host, work, FILLER);
		ContainerDetails found = host.client().find(helper.name());
		if (found == null || found.status().equals("created")) {
			return null;
		}
		if (!found.isRunning() || !found.json().path("ExecIDs").isEmpty()) {
			host.client().restart(found.id());
		}
		return helper;
	}

	/**
	 * Starts a helper, and refuses if existing files differ from the backup. The helper
	 * mounts the volume's folder and not the volume, so that Docker can still remove the
	 * volume together with the first helper.
	 */
	private HelperContainer compare(String role, List<MovedFolder> folders, List<String> leave) {
		DataHost host = this.unpacked.host();
		HelperContainer helper = HelperContainer.start(host, this.work, role,
				Stream
					.concat(Stream.of(new HelperContainer.Mount(this.volume.mountpoint(), "backup", false)),
							folders.stream().map(MovedFolder::atTarget).distinct())
					.toList());
		String different = helper.open(MovedFolder.without(trees(folders), leave), "lacking").text();
		if (!different.isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because these files on " + host.name()
					+ " differ from the backup, and only --replace writes over files: " + different
					+ ". Move them away, or keep them (--leave PATH)");
		}
		return helper;
	}

	/**
	 * Refuses to mix the copy of a database with files that are there, such as an old
	 * journal.
	 */
	static void checkDatabases(RestoreOrder order) {
		order.manifest()
			.path("mounts")
			.valueStream()
			.filter((mount) -> mount.has("database") && order.choice().folders() && !order.choice().replaces())
			.flatMap((mount) -> Stream.ofNullable(MovedFolder.pathOfTree(mount.path("copy").asString(""))))
			.filter((path) -> !UnixPaths.isIn(path, order.choice().leave())
					&& order.services().restoreCheck().hasContent(path, order.home()))
			.findFirst()
			.ifPresent((path) -> {
				throw FolderTargets.occupied(path, order.home());
			});
	}

	static List<String> treesOf(Collection<String> paths) {
		return paths.stream().map((path) -> new MovedFolder(path, false).tree()).toList();
	}

	private static List<String> trees(List<MovedFolder> folders) {
		return folders.stream().map(MovedFolder::tree).toList();
	}

}
