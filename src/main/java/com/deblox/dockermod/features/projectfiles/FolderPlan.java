package com.deblox.dockermod.features.projectfiles;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * Decides what becomes of each path in a project's folder on its host, for texts and
 * snapshots alike. The preview and the write of a deploy ask {@link #decide}, and the
 * rollback of a failed one asks {@link #rollBack}. It reads and writes nothing.
 *
 * @param wanted what the folder should have, by the paths of a {@link ProjectTree}
 * @param dropped the paths that it should no longer have
 * @param last what the last deploy has left there. For a rollback, that is the failed one
 * @param host what the folder has at all these paths
 */
record FolderPlan(NavigableMap<String, TreeFile> wanted, Set<String> dropped, Map<String, TreeFile> last,
		NavigableMap<String, Snapshot.Entry> host) {

	private static final int OTHERS_READ = 0b000_100_100;

	private static final Snapshot.Entry UNREADABLE = TreeFile.of(ProjectTree.UNREADABLE).entry();

	/** Compares texts by their names and contents, because an edit keeps the mode. */
	static FolderPlan ofTexts(Map<String, String> wanted, Set<String> dropped, Map<String, String> last,
			Map<String, String> host) {
		return new FolderPlan(byPath(wanted, TreeFile::of),
				dropped.stream().map(ProjectTree::pathOf).collect(Collectors.toSet()), byPath(last, TreeFile::of),
				byPath(host, (text) -> TreeFile.of(text).entry()));
	}

	Verdict decide(String path, Facts deploy) {
		TreeFile file = this.wanted.get(path);
		Snapshot.Entry there = this.host.get(path);
		if (file == null) {
			return decideDropped(path, deploy);
		}
		if (there == null) {
			return Verdict.CHANGE;
		}
		if (there.type() == Snapshot.Type.LINK
				&& deploy.use().mountedPaths().stream().anyMatch((mount) -> UnixPaths.isIn(mount, List.of(path)))) {
			return isUnchanged(path) ? Verdict.SKIP : Verdict.BEHIND_LINK;
		}
		if (isLeftToHost(path, deploy)) {
			return Verdict.SKIP;
		}
		if (file.entry().matches(there)) {
			return Verdict.SAME;
		}
		// as with a renewed certificate
		if (deploy.origin() == Origin.LAST_DEPLOY
				|| (deploy.origin() == Origin.HISTORY && isUnchanged(path) && deploy.isMounted(path))) {
			return Verdict.NEWER;
		}
		return (isUntouched(path) && !deploy.isHostSetting(path)) ? Verdict.CHANGE : Verdict.OVERWRITE;
	}

	/**
	 * Whether a service keeps its data in a file of which the deploy has no new version,
	 * or the client has read it on the host through a link that the node does not follow.
	 */
	private boolean isLeftToHost(String path, Facts deploy) {
		boolean isData = deploy.use().isData(path);
		return (deploy.origin() == Origin.OWN_FOLDER) ? (isData || UNREADABLE.matches(this.host.get(path)))
				: (isData && isUnchanged(path));
	}

	private Verdict decideDropped(String path, Facts deploy) {
		// a checkout lacks the files that somebody keeps only on the host
		if (!isUntouched(path) || !deploy.wanted().isComplete()
				|| (deploy.wasReadOnHost() && !deploy.wanted().cameFromOwnFolder())) {
			return Verdict.STAYS;
		}
		return deploy.wasReadOnHost() ? Verdict.REMOVE : Verdict.CHANGE;
	}

	/**
	 * Selects the paths to take back: those that nobody has changed since the failure.
	 */
	List<String> rollBack(List<String> paths) {
		return paths.stream().filter(this::isUntouched).toList();
	}

	/**
	 * Returns the topmost paths that differ.
	 */
	List<String> paths() {
		Set<String> all = new TreeSet<>(this.dropped);
		all.addAll(this.wanted.keySet());
		Set<String> differing = new LinkedHashSet<>();
		for (String path : all) {
			TreeFile file = this.wanted.get(path);
			Snapshot.Entry there = this.host.get(path);
			// a dropped folder stays for the files that somebody else has put into it
			if (((file != null) ? !file.entry().matches(there)
					: (there != null && (there.type() != Snapshot.Type.FOLDER || isUntouched(path))))
					&& ProjectTree.above(path).noneMatch(differing::contains)) {
				differing.add(path);
			}
		}
		return List.copyOf(differing);
	}

	/**
	 * Whether the host has nothing at and below a path but what the last deploy has left.
	 */
	private boolean isUntouched(String path) {
		return within(this.host, path).allMatch((there) -> wasLast(there.getKey(), there.getValue()));
	}

	/** Whether the last deploy had all that is wanted at and below a path. */
	private boolean isUnchanged(String path) {
		return within(this.wanted, path).allMatch((file) -> wasLast(file.getKey(), file.getValue().entry()));
	}

	private boolean wasLast(String path, Snapshot.Entry entry) {
		TreeFile file = this.last.get(path);
		return file != null && file.entry().matches(entry);
	}

	/**
	 * Returns the files whose permissions for others have changed since the last deploy,
	 * and that keep those of the host.
	 */
	List<String> keptModes() {
		return this.wanted.entrySet().stream().filter((file) -> {
			Snapshot.Entry own = file.getValue().entry();
			Snapshot.Entry there = this.host.getOrDefault(file.getKey(), own);
			return own.type() == Snapshot.Type.FILE && there.type() == own.type() && own.runsLike(there)
					&& ((own.mode() ^ there.mode())
							& (own.mode() ^ this.last.getOrDefault(file.getKey(), file.getValue()).entry().mode())
							& OTHERS_READ) != 0;
		}).map(Map.Entry::getKey).toList();
	}

	/**
	 * Returns the new entries for some paths. A replaced file keeps its owner and its
	 * mode, and a new one gets the owner of its folder.
	 * @param isOfHost whether the wanted files were read on this host, so that their own
	 * owners and modes count
	 */
	Map<String, TreeFile> files(List<String> paths, boolean isOfHost) {
		Map<String, TreeFile> files = new LinkedHashMap<>();
		for (String path : paths) {
			Snapshot.Entry old = this.host.get(path);
			Snapshot.Entry owner = Objects.requireNonNull((old != null) ? old : this.host.get(UnixPaths.parent(path)));
			within(this.wanted, path).forEach((each) -> {
				TreeFile file = each.getValue();
				long mode = (old != null && each.getKey().equals(path) && old.type() == file.entry().type()
						&& old.runsLike(file.entry())) ? old.mode() : file.entry().mode();
				files.put(each.getKey(), (isOfHost && !file.equals(TreeFile.FOLDER)) ? file
						: file.with(mode, owner.user(), owner.group()));
			});
		}
		return files;
	}

	private static <T> Stream<Map.Entry<String, T>> within(NavigableMap<String, T> entries, String path) {
		// the digit follows the slash in ASCII
		return Stream.concat(entries.subMap(path, true, path, true).entrySet().stream(),
				entries.subMap(path + "/", path + "0").entrySet().stream());
	}

	private static <T> NavigableMap<String, T> byPath(Map<String, String> texts, Function<String, T> entry) {
		NavigableMap<String, T> entries = new TreeMap<>();
		texts.forEach((name, text) -> entries.put(ProjectTree.pathOf(name), entry.apply(text)));
		return entries;
	}

	/** What becomes of a path. */
	enum Verdict {

		/** Written or removed without a question: no user's content is lost. */
		CHANGE,

		/** A user's content is replaced or removed, if the client accepts that. */
		OVERWRITE, REMOVE,

		/** Left as the host has it, with an objection or a warning. */
		STAYS, BEHIND_LINK, NEWER,

		/** Left as the host has it, as the client expects. */
		SKIP, SAME;

		boolean writes() {
			return this == CHANGE || this == OVERWRITE || this == REMOVE;
		}

	}

	/** What a decision must know of its deploy. */
	interface Facts {

		Origin origin();

		ProjectTree wanted();

		FolderUse use();

		boolean isMounted(String path);

		/** Whether a file has settings of the host, of which a checkout has its own. */
		boolean isHostSetting(String path);

		/** Whether the last deploy has found its files on the host. */
		boolean wasReadOnHost();

	}

}
