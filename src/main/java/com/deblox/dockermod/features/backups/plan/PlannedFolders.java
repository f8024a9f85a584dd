package com.deblox.dockermod.features.backups.plan;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MoveOrder;

/**
 * The folders and files that one host gets.
 *
 * @param replaced the paths whose data is set aside
 * @param left the paths that stay as they are
 */
public record PlannedFolders(NodeName host, List<MovedFolder> folders, List<String> replaced, List<String> left) {

	/** A helper mounts the path itself only if it is a folder on both sides. */
	static MovedFolder folderAt(NodeName host, String path, HostFacts facts) {
		boolean isFolderOnHost = facts.at(host, path).folder();
		return new MovedFolder(path, !facts.archive().isFolder().get(path) || !isFolderOnHost);
	}

	public List<String> paths() {
		return this.folders.stream().map(MovedFolder::path).toList();
	}

	public List<String> leftInside() {
		return this.left.stream().filter((path) -> UnixPaths.isIn(path, paths())).toList();
	}

	/** Returns the folders that have files on the host already. */
	public List<MovedFolder> existing(HostFacts facts) {
		return this.folders.stream().filter((folder) -> facts.at(this.host, folder.path()).hasContent()).toList();
	}

	/** Refuses what a restore could not do that only adds the missing files. */
	void checkFillable(HostFacts facts) {
		MoveOrder.checkMatched(leftInside().stream().filter(facts.archive().lacks()::get).toList(), "the archive");
		if (!existing(facts).isEmpty()) {
			RestoreRefusals.checkNoneDiffer(facts.archive().differences().get(this.host), this.host);
		}
	}

}
