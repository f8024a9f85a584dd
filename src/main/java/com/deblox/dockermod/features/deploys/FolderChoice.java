package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * Decides which of the differing paths in a folder of the host a deploy from elsewhere
 * changes.
 */
final class FolderChoice {

	private final DeployOrder order;

	private final ComposeModel model;

	private final FolderDiff diff;

	private final List<String> mounted;

	private final List<String> written;

	/** Whether the last deploy has found its files on the host. */
	private final boolean wasOfHost;

	private final boolean isOfHost;

	FolderChoice(DeployOrder order, ComposeModel model, FolderDiff diff) {
		this.order = order;
		this.model = model;
		this.diff = diff;
		this.mounted = FolderMounts.relative(model.folder(),
				model.services().keySet().stream().flatMap(model::sourcesOf));
		this.written = FolderMounts.relative(model.folder(), model.writtenPaths().stream());
		Map<String, String> stored = Objects.requireNonNull(order.sent()).stored();
		this.wasOfHost = !stored.containsKey(DeployOptions.FILE) || DeployOptions.of(stored).cameFromOwnFolder();
		this.isOfHost = DeployOptions.of(order.draft().files()).cameFromOwnFolder();
	}

	/** Returns the paths to change, and adds the objections and the warnings. */
	List<String> choose(ProjectId project, Set<String> dropped, Findings findings) {
		Map<Verdict, List<String>> paths = this.diff.paths(dropped)
			.stream()
			.collect(Collectors.groupingBy(
					(path) -> this.diff.wanted().containsKey(path) ? ofWanted(path) : ofDropped(path), TreeMap::new,
					Collectors.toList()));
		paths.put(Verdict.KEEPS_MODE, this.isOfHost ? List.of() : this.diff.keptModes());
		paths.forEach((verdict, some) -> {
			if (!verdict.sentence.isEmpty() && !some.isEmpty()) {
				findings.objectOrWarn(verdict != Verdict.NEWER && verdict != Verdict.KEEPS_MODE,
						"In " + this.model.folder() + " on " + project.node() + ", "
								+ verdict.sentence.replace("PATHS", FolderMounts.name(some)));
			}
		});
		return Stream.of(Verdict.CHANGE, Verdict.OVERWRITE, Verdict.REMOVE)
			.flatMap((verdict) -> paths.getOrDefault(verdict, List.of()).stream())
			.sorted()
			.toList();
	}

	private Verdict ofDropped(String path) {
		// a checkout lacks the files that somebody keeps only on the host
		if (!this.diff.isUntouched(path) || (this.wasOfHost && !this.isOfHost)
				|| !this.order.draft().files().containsKey(DeployOptions.FILE)) {
			return Verdict.STAYS;
		}
		return this.wasOfHost ? Verdict.REMOVE : Verdict.CHANGE;
	}

	private Verdict ofWanted(String path) {
		if (!this.diff.host().containsKey(path)) {
			return Verdict.CHANGE;
		}
		boolean isUnchanged = this.diff.isUnchanged(path);
		if (this.diff.isLink(path) && this.mounted.stream().anyMatch((mount) -> UnixPaths.isIn(mount, List.of(path)))) {
			return isUnchanged ? Verdict.SKIP : Verdict.BEHIND_LINK;
		}
		if (isUnchanged && (this.written.contains(path) || this.order.rollbackTo() != null)) {
			return this.written.contains(path) ? Verdict.SKIP : Verdict.NEWER;
		}
		return (!this.diff.isUntouched(path)
				|| (this.wasOfHost && !this.isOfHost && this.model.isSecret(path.substring(2)))) ? Verdict.OVERWRITE
						: Verdict.CHANGE;
	}

	/** What becomes of a path that differs, and what the client hears of it. */
	private enum Verdict {

		CHANGE(""), SKIP(""),

		OVERWRITE(
				"no deploy has put the content of PATHS there, and this one would replace it: copy it from there first."),

		REMOVE("somebody has added PATHS since that deploy, and the rollback would move that to .dockermod-kept."),

		STAYS("a service would still see PATHS, which this deploy lacks: delete that there, unless only the host should have it."),

		BEHIND_LINK(
				"a service would not get the files of this deploy, because no deploy writes behind a link such as PATHS: copy them there yourself."),

		NEWER("somebody has changed PATHS since the last deploy, and the rollback leaves that as it is."),

		KEEPS_MODE("the permissions of PATHS stay as they are: change them there.");

		private final String sentence;

		Verdict(String sentence) {
			this.sentence = sentence;
		}

	}

}
