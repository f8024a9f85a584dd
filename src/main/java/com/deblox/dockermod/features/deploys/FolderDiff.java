package com.deblox.dockermod.features.deploys;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * Compares a folder of the host with what it should have, and with what the last deploy
 * has left there. Each path starts with {@code ./}.
 *
 * @param host what the folder has at all these paths
 */
record FolderDiff(NavigableMap<String, TreeFile> wanted, Map<String, TreeFile> last,
		NavigableMap<String, Snapshot.Entry> host) {

	private static final int OTHERS_READ = 0b000_100_100;

	/**
	 * Returns the topmost paths that differ.
	 * @param dropped the paths of the last deploy that the folder should no longer have
	 */
	List<String> paths(Set<String> dropped) {
		Set<String> all = new TreeSet<>(dropped);
		all.addAll(this.wanted.keySet());
		Set<String> differing = new LinkedHashSet<>();
		for (String path : all) {
			TreeFile file = this.wanted.get(path);
			Snapshot.Entry there = this.host.get(path);
			// a dropped folder stays for the files that somebody else has put into it
			if (((file != null) ? !file.entry().matches(there)
					: (there != null && (there.type() != Snapshot.Type.FOLDER || isUntouched(path))))
					&& above(path).noneMatch(differing::contains)) {
				differing.add(path);
			}
		}
		return List.copyOf(differing);
	}

	/** Returns the folders above a path, up to {@code .}. */
	static Stream<String> above(String path) {
		return Stream.iterate(path, (part) -> !part.equals("."), UnixPaths::parent).map(UnixPaths::parent);
	}

	/**
	 * Whether the host has nothing at and below a path but what the last deploy has left.
	 */
	boolean isUntouched(String path) {
		return within(this.host, path).allMatch((there) -> wasLast(there.getKey(), there.getValue()));
	}

	/** Whether the last deploy had all that is wanted at and below a path. */
	boolean isUnchanged(String path) {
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

	boolean isLink(String path) {
		Snapshot.Entry there = this.host.get(path);
		return there != null && there.type() == Snapshot.Type.LINK;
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

}
