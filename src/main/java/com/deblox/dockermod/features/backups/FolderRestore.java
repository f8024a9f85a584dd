package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.UnixPaths;
import com.deblox.dockermod.features.moves.DiskSurvey;
import com.deblox.dockermod.features.moves.HelperContainer;
import com.deblox.dockermod.features.moves.HostPaths;
import com.deblox.dockermod.features.moves.MoveHost;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MovedFolder;
import com.deblox.dockermod.features.moves.RemapCheck;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Writes the folders of an unpacked backup to their paths on this host. It never
 * overwrites a file.
 *
 * @param unpacked the helper that has the backup
 * @param work the id of the restore
 */
record FolderRestore(HelperContainer unpacked, String work, List<MovedFolder> folders) {

	private static final String ROLE = "folders";

	/**
	 * Checks the paths, and changes nothing.
	 * @param paths the folders of the manifest
	 * @param warn gets a warning for each system path that is not restored
	 */
	static FolderRestore plan(HelperContainer unpacked, String work, List<String> paths, Consumer<String> warn) {
		List<MovedFolder> folders = new ArrayList<>();
		if (paths.isEmpty()) {
			return new FolderRestore(unpacked, work, folders);
		}
		paths.forEach((path) -> check(path, paths));
		MoveHost host = unpacked.host();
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
			if (!there.hasContent()) {
				folders.add(new MovedFolder(path, !there.exists() || !types.get(i).equals("d")));
			}
			else if (HostPaths.isOfSystem(path)) {
				warn.accept(
						host.name() + " keeps its own " + path + ". To get that of the backup, unpack it with tar.");
			}
			else {
				throw MoveHost.refusal("Nothing was restored, because " + host.name() + " has files in " + path
						+ ", and a restore never writes over files: move them away, or leave this folder out (--leave "
						+ path + ")");
			}
		}
		return new FolderRestore(unpacked, work, folders);
	}

	/**
	 * In a foreign archive, a folder can be a link through which another one would lead.
	 */
	private static void check(String path, List<String> all) {
		if (!path.startsWith("/") || !UnixPaths.clean(path).equals(path) || HostPaths.isOfHost(path)
				|| all.stream().filter((other) -> UnixPaths.isIn(path, List.of(other))).count() > 1) {
			throw BadRequests.badRequest("The manifest.json names the folder \"" + BadRequests.shown(path)
					+ "\", which a restore does not write: leave it out (--leave), and unpack it with tar");
		}
	}

	/** Refuses to leave out a part of a folder that the backup does not have. */
	void checkMatched(List<String> leave) {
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

	/**
	 * Writes the folders without some paths, and returns an action that removes them
	 * again.
	 */
	Runnable write(List<String> leave) {
		if (this.folders.isEmpty()) {
			return () -> {
			};
		}
		HelperContainer target = HelperContainer.start(this.unpacked.host(), this.work, ROLE,
				this.folders.stream().map(MovedFolder::atTarget).distinct().toList());
		List<String> trees = this.folders.stream().map(MovedFolder::tree).toList();
		Runnable erase = () -> target.open(trees, "erase").text();
		try {
			target.feed(this.unpacked.open(MovedFolder.without(trees, leave), "pack"), trees, "receive", "final");
			return erase;
		}
		catch (RuntimeException ex) {
			erase.run();
			throw ex;
		}
	}

}
