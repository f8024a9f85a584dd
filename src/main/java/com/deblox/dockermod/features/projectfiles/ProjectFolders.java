package com.deblox.dockermod.features.projectfiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.files.HostFolders;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.FolderPlan.Verdict;

/**
 * Reads a project's folder on this host for a {@link FolderPlan}, and carries it out. The
 * methods that write take the deploy's name among the kept copies, and return the output
 * lines for the client.
 */
public record ProjectFolders(ProjectFiles files, HostFolders folders, HostTree.Opener trees, Snapshots snapshots) {

	private static final String SWAPPED = "-mounts";

	private static final String FAILED = "-failed";

	private static final int NAMED = 5;

	/**
	 * Objects to what {@link #swap} would do, and returns the paths that it would change.
	 */
	public List<String> preview(ProjectId project, FolderChange change, Findings findings) {
		return plan(project, change, (tree, plan) -> choose(project, plan, change, findings));
	}

	/** Writes the mounted paths, unless there is an objection that the preview lacked. */
	public List<String> swap(ProjectId project, FolderChange change, Findings previewed, String copies) {
		return plan(project, change, (tree, plan) -> {
			Findings findings = new Findings();
			List<String> paths = choose(project, plan, change, findings);
			if (!previewed.objections().containsAll(findings.objections())) {
				throw new EngineException(ErrorCode.CONFLICT, null,
						"Somebody has just changed the files in " + change.use().folder() + ": try again");
			}
			return report(plan, paths, "Saved",
					() -> tree.swap(paths, plan.files(paths, change.wanted().cameFromOwnFolder()), copies + SWAPPED));
		});
	}

	public List<String> rollBackTexts(FailedChange change, String copies, RequestContext context) {
		String path = change.use().folder();
		Map<String, String> texts = change.formerTexts();
		Set<String> added = new TreeSet<>(change.addedTexts());
		Map<String, String> host = this.files.readOnHost(path,
				Stream.concat(texts.keySet().stream(), added.stream()).toList(), context);
		// a text that somebody has deleted since the failure stays away
		texts.keySet().retainAll(host.keySet());
		FolderPlan plan = FolderPlan.ofTexts(texts, added, change.failed().texts(), host);
		List<String> names = plan.rollBack(plan.paths()).stream().map(ProjectTree::nameOf).toList();
		texts.keySet().retainAll(names);
		added.retainAll(names);
		List<String> lines = new ArrayList<>();
		if (!change.origin().isRemote()) {
			lines.addAll(change.script()
				.add(names.stream()
					.map((name) -> EditScript.restoreText(ProjectTree.pathOf(name),
							change.failed().options().modeOf(name, host.getOrDefault(name, ""))))
					.toList(), copies, this.folders, context));
		}
		try (HostFolders.Folder folder = names.isEmpty() ? null : this.folders.open(path, context)) {
			if (folder != null) {
				lines.addAll(new FolderWriter(folder, path, copies + FAILED).change(host, texts, added,
						(name) -> FolderWriter.PRIVATE, "Rolled back"));
			}
			return lines;
		}
	}

	/**
	 * Gives the paths that a {@link #swap} has begun to replace their kept copies back.
	 */
	public List<String> rollBackMounts(ProjectId project, FailedChange change, String copies, RequestContext context) {
		String folder = change.use().folder();
		String kept = copies + SWAPPED;
		if (change.origin() == Origin.OWN_FOLDER) {
			return restoreSnapshots(project, change, copies, context);
		}
		if (!this.files.findMissing(folder, List.of(FolderWriter.KEPT + "/" + kept + "/.dockermod-changed"), context)
			.isEmpty()) {
			return List.of();
		}
		return this.trees.use(folder, (tree) -> {
			List<String> changed = tree.changedBy(kept);
			Map<String, TreeFile> last = change.failed().entries(project, this.snapshots::open);
			FolderPlan plan = new FolderPlan(new TreeMap<>(), Set.of(), last,
					describe(tree, last, changed.stream().flatMap((path) -> Stream.of(path, UnixPaths.parent(path)))));
			List<String> paths = plan
				.rollBack(changed.stream().filter((path) -> plan.host().containsKey(UnixPaths.parent(path))).toList());
			return report(plan, paths, "Rolled back", () -> tree.swapBack(paths, kept, kept + FAILED));
		});
	}

	/** Names the edits that a script can still bring back, and the command for that. */
	public List<String> describeEdits(ProjectId project, long deploy, EditScript script, RequestContext context) {
		List<String> paths = script.read(this.folders, context);
		return paths.isEmpty() ? List.of() : List.of(
				"The rollback of deploy " + deploy + " has set aside the edits of " + name(paths) + ".",
				"To bring them back for the next deploy, run this on " + project.node() + ": " + script.command());
	}

	/** A user's edits in the folder have left no copies, so the last deploy stands in. */
	private List<String> restoreSnapshots(ProjectId project, FailedChange change, String copies,
			RequestContext context) {
		List<String> roots = change.changedRoots();
		if (roots.isEmpty()) {
			return List.of();
		}
		List<String> data = change.use().dataPaths();
		NavigableMap<String, TreeFile> wanted = change.former().entries(project, this::openIfAvailable);
		Map<String, TreeFile> last = change.failed().entries(project, this.snapshots::open);
		Set<String> added = change.knowsAdded() ? dropped(wanted, last, roots, data) : Set.of();
		wanted.keySet().removeIf((path) -> !UnixPaths.isIn(path, roots) || UnixPaths.isIn(path, data));
		return open(change.use().folder(), wanted, added, last, (tree, plan) -> {
			List<String> left = new ArrayList<>(plan.paths());
			List<String> paths = plan.rollBack(left);
			left.removeAll(Set.copyOf(paths));
			List<String> lines = new ArrayList<>(change.script()
				.add(paths.stream()
					.map((path) -> plan.host().containsKey(path) ? EditScript.restore(path) : EditScript.remove(path))
					.toList(), copies, this.folders, context));
			lines.addAll(report(plan, paths, "Rolled back", () -> tree.swap(paths,
					plan.files(paths, change.former().cameFromOwnFolder()), copies + SWAPPED + FAILED)));
			if (!left.isEmpty()) {
				lines.add("The rollback leaves " + name(left)
						+ " alone, as a link or as changed by somebody. The old containers see that at their next start.");
			}
			return lines;
		});
	}

	private List<String> plan(ProjectId project, FolderChange change,
			BiFunction<HostTree, FolderPlan, List<String>> work) {
		if (!change.origin().isRemote() || !this.files.isHome(project)) {
			return List.of();
		}
		NavigableMap<String, TreeFile> wanted = change.wanted().entries(project, this.snapshots::open);
		Map<String, TreeFile> last = change.last().entries(project, this::openIfAvailable);
		Set<String> dropped = dropped(wanted, last, change.use().mountedPaths(), change.use().dataPaths());
		wanted.keySet().removeIf(change.swapped().negate());
		return (wanted.isEmpty() && dropped.isEmpty()) ? List.of()
				: open(change.use().folder(), wanted, dropped, last, work);
	}

	private List<String> open(String folder, NavigableMap<String, TreeFile> wanted, Set<String> dropped,
			Map<String, TreeFile> last, BiFunction<HostTree, FolderPlan, List<String>> work) {
		ProjectTree.addFolders(wanted,
				Stream.concat(wanted.keySet().stream(), dropped.stream())
					.flatMap(ProjectTree::above)
					.filter((path) -> !dropped.contains(path)));
		return this.trees.use(folder, (tree) -> work.apply(tree,
				new FolderPlan(wanted, dropped, last, describe(tree, last, wanted.keySet().stream()))));
	}

	private static NavigableMap<String, Snapshot.Entry> describe(HostTree tree, Map<String, TreeFile> last,
			Stream<String> more) {
		return tree.describe(Stream.concat(last.keySet().stream(), more).collect(Collectors.toSet()));
	}

	private Map<String, TreeFile> openIfAvailable(SnapshotId snapshot, String root) {
		return (this.snapshots.findIndex(snapshot) != null) ? this.snapshots.open(snapshot, root) : Map.of();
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

	/** Tells the client of the verdicts, and returns the paths to swap. */
	private static List<String> choose(ProjectId project, FolderPlan plan, FolderChange change, Findings findings) {
		String place = "In " + change.use().folder() + " on " + project.node() + ", ";
		Map<Verdict, List<String>> paths = plan.paths()
			.stream()
			.collect(Collectors.groupingBy((path) -> plan.decide(path, change), TreeMap::new, Collectors.toList()));
		paths.forEach((verdict, some) -> {
			switch (verdict) {
				case OVERWRITE ->
					findings.report(FindingKind.OVERWRITTEN_FILE, place + "no deploy has put the content of "
							+ name(some) + " there, and this one would replace it: copy it from there first.");
				case REMOVE -> findings.report(FindingKind.OVERWRITTEN_FILE, place + "somebody has added " + name(some)
						+ " since that deploy, and the rollback would move that to .dockermod-kept: copy it from there first.");
				case STAYS ->
					findings.report(FindingKind.UNDELIVERED_FILE, place + "a service would still see " + name(some)
							+ ", which this deploy lacks: delete that there, unless only the host should have it.");
				case BEHIND_LINK -> findings.report(FindingKind.UNDELIVERED_FILE, place
						+ "a service would not get the files of this deploy, because no deploy writes behind a link such as "
						+ name(some) + ": copy them there yourself.");
				case NEWER -> findings.report(FindingKind.HOST_FILE, place + "somebody has changed " + name(some)
						+ " since the last deploy, and that stays as it is.");
				default -> {
					// the client expects the others
				}
			}
		});
		List<String> keptModes = change.wanted().cameFromOwnFolder() ? List.of() : plan.keptModes();
		if (!keptModes.isEmpty()) {
			findings.report(FindingKind.HOST_FILE,
					place + "the permissions of " + name(keptModes) + " stay as they are: change them there.");
		}
		paths.keySet().removeIf((verdict) -> !verdict.writes());
		return paths.values().stream().flatMap(List::stream).sorted().toList();
	}

	/** Runs a swap, unless it has no paths, and returns its lines. */
	private static List<String> report(FolderPlan plan, List<String> paths, String action, Supplier<String> swap) {
		if (paths.isEmpty()) {
			return List.of();
		}
		String kept = swap.get();
		return paths.stream()
			.collect(Collectors.groupingBy(
					(path) -> (plan.wanted().isEmpty() || plan.wanted().containsKey(path)) ? action : "Removed",
					TreeMap::new, Collectors.toList()))
			.entrySet()
			.stream()
			.map((some) -> "Files " + name(some.getValue()) + "  " + some.getKey()
					+ (some.getValue().stream().anyMatch(plan.host()::containsKey)
							? ". What was there is kept in " + kept : ""))
			.toList();
	}

	private static String name(List<String> paths) {
		return paths.stream()
			.limit(NAMED)
			.map((path) -> DockerFormat.oneLine(ProjectTree.nameOf(path)))
			.collect(Collectors.joining(", "))
				+ ((paths.size() > NAMED) ? " and " + (paths.size() - NAMED) + " more" : "");
	}

}
