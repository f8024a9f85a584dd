package com.deblox.dockermod.features.projectfiles;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.projectfiles.FolderPlan.Verdict;

/**
 * What a deploy wants of a project's folder, and which paths that concerns. Docker's API
 * <em>edits</em> texts, which needs no running helper. A helper <em>swaps</em> the
 * mounted paths that the API cannot write.
 *
 * @param last what the cluster has last written there
 * @param host the texts that the folder has under the names of both
 * @param isSecret selects the names of the files that hold variables or secrets
 */
public record FolderChange(Origin origin, ProjectTree wanted, ProjectTree last, Map<String, String> host, FolderUse use,
		Predicate<String> isSecret) implements FolderPlan.Facts {

	public FolderChange withHost(Map<String, String> texts) {
		return new FolderChange(this.origin, this.wanted, this.last, texts, this.use, this.isSecret);
	}

	/** Returns the texts to edit that get one of some verdicts, in the client's order. */
	List<String> texts(Verdict... verdicts) {
		FolderPlan plan = FolderPlan.ofTexts(this.wanted.texts(), Set.of(), this.last.texts(), this.host);
		return this.wanted.texts()
			.keySet()
			.stream()
			.map(ProjectTree::pathOf)
			.filter((path) -> isEdit(path) && List.of(verdicts).contains(plan.decide(path, this)))
			.map(ProjectTree::nameOf)
			.toList();
	}

	/** Returns the host's texts that the deploy replaces. */
	public Map<String, String> replacedTexts() {
		Map<String, String> replaced = new TreeMap<>(this.host);
		replaced.keySet().retainAll(texts(Verdict.CHANGE, Verdict.OVERWRITE));
		return replaced;
	}

	public void reportTexts(String node, Findings findings) {
		texts(Verdict.OVERWRITE).stream()
			.sorted()
			.forEach((name) -> findings.report(FindingKind.OVERWRITTEN_FILE, "The file "
					+ Path.of(this.use.folder(), name) + " on " + node
					+ " has a text that no deploy has put there, and would be replaced: copy it from there first."));
		this.use.texts()
			.stream()
			.filter(texts(Verdict.NEWER)::contains)
			.forEach((name) -> findings.report(FindingKind.HOST_FILE,
					"Somebody has changed " + Path.of(this.use.folder(), name) + " on " + node
							+ " since the last deploy, and that stays as it is."));
	}

	/**
	 * Selects the paths to swap among all that are wanted. Data below a snapshot stays.
	 */
	Predicate<String> swapped() {
		List<String> roots = this.wanted.options().snapshots().keySet().stream().map(ProjectTree::pathOf).toList();
		List<String> data = this.use.dataPaths();
		return (path) -> isText(path) ? !isEdit(path)
				: (roots.contains(path) || (UnixPaths.isIn(path, roots) && !UnixPaths.isIn(path, data)));
	}

	private boolean isText(String path) {
		return !path.equals(".") && this.wanted.texts().containsKey(ProjectTree.nameOf(path));
	}

	/** A mounted text from elsewhere is only edited if it takes the place of a text. */
	private boolean isEdit(String path) {
		if (!isText(path)) {
			return false;
		}
		String name = ProjectTree.nameOf(path);
		String there = this.host.get(name);
		boolean replacesText = there != null && !there.contains(ProjectTree.UNREADABLE)
				&& (this.last.texts().containsKey(name) || !this.last.options().isInSnapshot(name));
		return replacesText || !this.origin.isRemote() || !isMounted(path);
	}

	@Override
	public boolean isMounted(String path) {
		return !isText(path) || this.use.texts().contains(ProjectTree.nameOf(path));
	}

	@Override
	public boolean isHostSetting(String path) {
		String name = ProjectTree.nameOf(path);
		boolean isCheckout = !this.wanted.cameFromOwnFolder();
		if (!isEdit(path)) {
			return isCheckout && wasReadOnHost() && this.isSecret.test(name);
		}
		boolean isSetting = this.isSecret.test(name) || ProjectLayout.OVERRIDES.contains(name);
		return !this.wanted.options().ofHost().contains(name) && (this.last.options().ofHost().contains(name)
				|| (isCheckout && this.last.cameFromOwnFolder() && isSetting));
	}

	@Override
	public boolean wasReadOnHost() {
		return !this.last.isComplete() || this.last.cameFromOwnFolder();
	}

	/** Returns the permissions of a text that the folder does not have yet. */
	long modeOf(String name) {
		DeployOptions.Mode own = this.wanted.options().modes().get(name);
		return (own != null) ? own.mode() & DeployOptions.PERMISSIONS
				: this.isSecret.test(name) ? FolderWriter.PRIVATE : DeployOptions.READABLE;
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "FolderChange[" + this.use.folder() + "]";
	}

}
