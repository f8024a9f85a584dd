package com.deblox.dockermod.features.projectfiles;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * The paths that the rollback of a failed deploy concerns: what it has replaced, and what
 * the old containers would see of a user's edits in the folder.
 *
 * @param former the files of the last deploy that has succeeded
 * @param replaced the host's texts that the journal has kept
 * @param use the mounts of the old containers that the deploy has reached
 * @param readOnly the sources of those mounts that are read-only
 * @param script gets the paths if the failed deploy had its files from the folder
 */
public record FailedChange(Origin origin, ProjectTree failed, ProjectTree former, Map<String, String> replaced,
		FolderUse use, List<String> readOnly, EditScript script) {

	/** Returns the texts to bring back. */
	Map<String, String> formerTexts() {
		Map<String, String> texts = new TreeMap<>(this.former.texts());
		texts.keySet().retainAll(this.use.texts());
		texts.putAll(this.replaced);
		texts.keySet().retainAll(this.failed.texts().keySet());
		texts.entrySet().removeAll(this.failed.texts().entrySet());
		return texts;
	}

	/**
	 * A file counts as added only in a folder that both deploys have read on the host.
	 */
	boolean knowsAdded() {
		return this.origin == Origin.OWN_FOLDER && this.former.cameFromOwnFolder();
	}

	Set<String> addedTexts() {
		DeployOptions before = this.former.options();
		return this.failed.texts()
			.keySet()
			.stream()
			.filter((name) -> knowsAdded() && this.use.texts().contains(name) && !this.replaced.containsKey(name))
			.filter((name) -> !this.former.texts().containsKey(name) && !before.isInSnapshot(name)
					&& !UnixPaths.isIn(name, before.unsent().keySet()))
			.filter((name) -> this.readOnly.stream()
				.anyMatch((source) -> (this.use.folder() + "/" + name).startsWith(source + "/")))
			.collect(Collectors.toSet());
	}

	/**
	 * Returns the paths that only a helper can bring back: the changed snapshots, and the
	 * texts that somebody has deleted for the failed deploy.
	 */
	List<String> changedRoots() {
		return Stream.concat(changedSnapshots(), deletedTexts()).toList();
	}

	/** The cluster must have both versions of a snapshot. */
	private Stream<String> changedSnapshots() {
		return this.failed.changedSnapshots(this.former)
			.filter((root) -> !this.failed.options().unsent().containsKey(root)
					&& !this.former.options().unsent().containsKey(root))
			.map(ProjectTree::pathOf)
			.filter(this.use.mountedPaths()::contains);
	}

	private Stream<String> deletedTexts() {
		DeployOptions now = this.failed.options();
		List<String> mounted = this.use.mountedPaths();
		return this.former.texts()
			.keySet()
			.stream()
			.filter((name) -> !this.failed.texts().containsKey(name) && !now.isInSnapshot(name)
					&& !UnixPaths.isIn(name, now.unsent().keySet()))
			.map(ProjectTree::pathOf)
			.filter((path) -> UnixPaths.isIn(path, mounted));
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "FailedChange[" + this.use.folder() + "]";
	}

}
