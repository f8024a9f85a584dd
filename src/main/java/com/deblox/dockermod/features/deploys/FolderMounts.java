package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.FolderWriter;
import com.deblox.dockermod.features.projectfiles.HostTree;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.snapshots.Snapshots;

/**
 * Brings the mounted paths in a project's folder on this host to the state of a deploy
 * from elsewhere, and back after a failure. It leaves the texts that a deploy only edits
 * to {@link SentFiles}, because those need no helper container.
 */
record FolderMounts(Snapshots snapshots, ProjectFiles files, HostTree.Opener trees) {

	/** Ends the name of the folder with the copies. */
	private static final String COPIES = "-mounts";

	private static final int NAMED = 5;

	/**
	 * Objects to what {@link #save} would do, and returns the paths of the host that it
	 * would change.
	 */
	List<String> check(ProjectId project, DeployOrder order, ComposeModel model, Findings findings) {
		return compare(project, order, model,
				(tree, diff, dropped) -> new FolderChoice(order, model, diff).choose(project, dropped, findings))
			.stream()
			.map((path) -> UnixPaths.resolve(model.folder(), path))
			.toList();
	}

	/**
	 * Objects if a container with changed files has moved to another host. It mounts a
	 * copy of the folder there, and a deploy changes only the folder of the home.
	 */
	static void checkMoved(ProjectId project, DeployPlan plan) {
		plan.goal()
			.outdated()
			.stream()
			.flatMap((service) -> plan.containers().getOrDefault(service, List.of()).stream())
			.filter((row) -> !ProjectContainers.nodeOf(row).value().equals(project.node()))
			.forEach((row) -> row.mounts()
				.filter((mount) -> !mount.isVolume() && UnixPaths.isIn(mount.source(), List.of(plan.layout().folder())))
				.forEach((mount) -> plan.findings()
					.object(row.name() + " mounts " + mount.source() + " of " + ProjectContainers.nodeOf(row)
							+ ", and the changed files are on " + project.node()
							+ ": copy them there, unless both hosts share the folder.")));
	}

	/** Returns the output lines for the client. */
	List<String> save(DeployPlan plan, String change) {
		return compare(plan.project(), plan.order(), plan.model(), (tree, diff, dropped) -> {
			Findings findings = new Findings();
			List<String> paths = new FolderChoice(plan.order(), plan.model(), diff).choose(plan.project(), dropped,
					findings);
			if (!plan.findings().objections().containsAll(findings.objections())) {
				throw new DeployFailure(
						"Somebody has just changed the files in " + plan.model().folder() + ": try again");
			}
			return report(diff, paths, "Saved",
					() -> tree.swap(paths,
							diff.files(paths, DeployOptions.of(plan.order().draft().files()).cameFromOwnFolder()),
							change + COPIES));
		});
	}

	private List<String> compare(ProjectId project, DeployOrder order, ComposeModel model, Comparison use) {
		SentFiles sent = order.sent();
		if (sent == null || sent.isSameFolder() || !order.savesInFolder() || !this.files.isHome(project)) {
			return List.of();
		}
		List<String> mounted = relative(model.folder(), model.services().keySet().stream().flatMap(model::sourcesOf));
		List<String> written = relative(model.folder(), model.writtenPaths().stream());
		NavigableMap<String, TreeFile> wanted = entries(project, sent.files(), true);
		NavigableMap<String, TreeFile> last = entries(project, sent.stored(), false);
		Set<String> dropped = dropped(wanted, last, mounted, written);
		Set<String> roots = DeployOptions.of(sent.files())
			.snapshots()
			.keySet()
			.stream()
			.map(FolderMounts::pathOf)
			.collect(Collectors.toSet());
		Set<String> own = sent.inMounts(model).stream().map(FolderMounts::pathOf).collect(Collectors.toSet());
		sent.files()
			.keySet()
			.stream()
			.map(FolderMounts::pathOf)
			.filter((path) -> !own.contains(path))
			.forEach(wanted::remove);
		wanted.keySet()
			.removeIf((path) -> !roots.contains(path) && !own.contains(path)
					&& (!UnixPaths.isIn(path, roots) || UnixPaths.isIn(path, written)));
		return (wanted.isEmpty() && dropped.isEmpty()) ? List.of() : open(model.folder(), wanted, last, dropped, use);
	}

	/**
	 * Takes back what {@link #save} has changed, except what somebody has changed since.
	 */
	List<String> undo(Deploy failed, String change, RequestContext context) {
		String folder = failed.layout().folder();
		if (!this.files
			.findMissing(folder, List.of(FolderWriter.KEPT + "/" + change + COPIES + "/.dockermod-changed"), context)
			.isEmpty()) {
			return List.of();
		}
		return this.trees.use(folder, (tree) -> {
			List<String> changed = tree.changedBy(change + COPIES);
			FolderDiff diff = describe(tree, new TreeMap<>(), entries(failed.project(), failed.files(), true),
					changed.stream().flatMap((path) -> Stream.of(path, UnixPaths.parent(path))).toList());
			List<String> paths = changed.stream()
				.filter((path) -> diff.isUntouched(path) && diff.host().containsKey(UnixPaths.parent(path)))
				.toList();
			return report(diff, paths, "Rolled back",
					() -> tree.swapBack(paths, change + COPIES, change + COPIES + "-failed"));
		});
	}

	/**
	 * Gives some old containers the snapshots of the last deploy back, after a deploy in
	 * the folder itself has failed.
	 * @param former the files of the last deploy
	 * @param containers all containers of the project, whose data stays
	 */
	List<String> revert(Deploy failed, Map<String, String> former, List<ContainerDetails> old,
			List<ContainerDetails> containers, String change) {
		String folder = failed.layout().folder();
		DeployOptions now = DeployOptions.of(failed.files());
		DeployOptions before = DeployOptions.of(former);
		List<MountPoint> mounts = old.stream().flatMap(ContainerView::mounts).toList();
		List<String> written = relative(folder,
				containers.stream()
					.flatMap(ContainerView::mounts)
					.filter(MountPoint::isWritable)
					.map(MountPoint::source));
		List<String> roots = Stream.of(now, before)
			.flatMap((options) -> options.snapshots().keySet().stream())
			.filter((root) -> !Objects.equals(now.snapshots().get(root), before.snapshots().get(root))
					&& !now.unsent().containsKey(root) && !before.unsent().containsKey(root))
			.map(FolderMounts::pathOf)
			.filter(relative(folder, mounts.stream().map(MountPoint::source))::contains)
			.toList();
		if (roots.isEmpty()) {
			return List.of();
		}
		NavigableMap<String, TreeFile> wanted = entries(failed.project(), former, false);
		NavigableMap<String, TreeFile> last = entries(failed.project(), failed.files(), true);
		Set<String> added = before.cameFromOwnFolder() ? dropped(wanted, last, roots, written) : Set.of();
		wanted.keySet().removeIf((path) -> !UnixPaths.isIn(path, roots) || UnixPaths.isIn(path, written));
		return open(folder, wanted, last, added, (tree, diff, dropped) -> {
			List<String> paths = diff.paths(dropped).stream().filter(diff::isUntouched).toList();
			List<String> lines = new ArrayList<>(report(diff, paths, "Rolled back", () -> tree.swap(paths,
					diff.files(paths, before.cameFromOwnFolder()), change + COPIES + "-failed")));
			List<String> left = diff.paths(dropped).stream().filter((path) -> !diff.isUntouched(path)).toList();
			if (!left.isEmpty()) {
				lines.add("The rollback leaves " + name(left)
						+ " alone, as a link or as changed by somebody. The old containers see that at their next start.");
			}
			return lines;
		});
	}

	private List<String> open(String folder, NavigableMap<String, TreeFile> wanted, Map<String, TreeFile> last,
			Set<String> dropped, Comparison use) {
		addFolders(wanted,
				Stream.concat(wanted.keySet().stream(), dropped.stream())
					.flatMap(FolderDiff::above)
					.filter((path) -> !dropped.contains(path)));
		return this.trees.use(folder, (tree) -> use.apply(tree, describe(tree, wanted, last, List.of()), dropped));
	}

	private static FolderDiff describe(HostTree tree, NavigableMap<String, TreeFile> wanted, Map<String, TreeFile> last,
			List<String> more) {
		return new FolderDiff(wanted, last,
				tree.describe(Stream.of(wanted.keySet(), last.keySet(), more)
					.flatMap(Collection::stream)
					.collect(Collectors.toSet())));
	}

	/** Returns what only the last deploy has, in the read-only mounts that both have. */
	private static Set<String> dropped(Map<String, TreeFile> wanted, Map<String, TreeFile> last, List<String> mounted,
			List<String> written) {
		List<String> sent = mounted.stream().filter(wanted::containsKey).toList();
		return last.keySet()
			.stream()
			.filter((path) -> !wanted.containsKey(path) && UnixPaths.isIn(path, sent) && !UnixPaths.isIn(path, written))
			.collect(Collectors.toSet());
	}

	/**
	 * Returns all that a deploy has in the folder: its snapshots, its texts, and their
	 * folders.
	 * @param isNeeded whether a snapshot that no available node has is a failure
	 */
	private NavigableMap<String, TreeFile> entries(ProjectId project, Map<String, String> texts, boolean isNeeded) {
		NavigableMap<String, TreeFile> entries = new TreeMap<>();
		DeployOptions options = DeployOptions.of(texts);
		options.snapshotsOf(project).forEach((root, snapshot) -> {
			if (!UnixPaths.isIn(root, List.of("..")) && (isNeeded || this.snapshots.findIndex(snapshot) != null)) {
				entries.putAll(this.snapshots.open(snapshot, pathOf(root)));
			}
		});
		texts.forEach((name, text) -> {
			DeployOptions.Mode own = options.modeOf(name, text);
			entries.put(pathOf(name),
					TreeFile.of(text)
						.with(own.mode() & DeployOptions.PERMISSIONS, Objects.requireNonNullElse(own.user(), 0L),
								Objects.requireNonNullElse(own.group(), 0L)));
		});
		List<String> own = List.of(pathOf(DeployOptions.FILE), pathOf(FolderWriter.KEPT));
		entries.keySet().removeIf((path) -> UnixPaths.isIn(path, own));
		addFolders(entries, entries.keySet().stream().flatMap(FolderDiff::above));
		return entries;
	}

	private static void addFolders(Map<String, TreeFile> entries, Stream<String> folders) {
		folders.distinct().toList().forEach((path) -> entries.putIfAbsent(path, TreeFile.FOLDER));
	}

	private static String pathOf(String name) {
		return name.equals(".") ? name : "./" + name;
	}

	static List<String> relative(String folder, Stream<String> paths) {
		return paths.filter((path) -> UnixPaths.isIn(path, List.of(folder)))
			.map((path) -> "." + path.substring(folder.length()))
			.distinct()
			.toList();
	}

	/** Runs a swap, unless it has no paths, and returns its lines. */
	private static List<String> report(FolderDiff diff, List<String> paths, String action, Supplier<String> swap) {
		if (paths.isEmpty()) {
			return List.of();
		}
		String kept = swap.get();
		return paths.stream()
			.collect(Collectors.groupingBy(
					(path) -> (diff.wanted().isEmpty() || diff.wanted().containsKey(path)) ? action : "Removed",
					TreeMap::new, Collectors.toList()))
			.entrySet()
			.stream()
			.map((some) -> "Files " + name(some.getValue()) + "  " + some.getKey()
					+ (some.getValue().stream().anyMatch(diff.host()::containsKey)
							? ". What was there is kept in " + kept : ""))
			.toList();
	}

	static String name(List<String> paths) {
		return paths.stream()
			.limit(NAMED)
			.map((path) -> DockerFormat.oneLine(path.substring(2)))
			.collect(Collectors.joining(", "))
				+ ((paths.size() > NAMED) ? " and " + (paths.size() - NAMED) + " more" : "");
	}

	/** Work on a folder that has been compared. */
	@FunctionalInterface
	private interface Comparison {

		List<String> apply(HostTree tree, FolderDiff diff, Set<String> dropped);

	}

}
