package com.deblox.dockermod.features.projectfiles;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;

/**
 * One version of a project's files: its texts, and the options among them, which name its
 * snapshots. A file's <em>path</em> is its name with {@code ./} before it.
 */
public record ProjectTree(Map<String, String> texts, DeployOptions options) {

	/**
	 * The text that stands for a file which is too large or binary. It equals no sent
	 * file, because a draft cannot contain this character.
	 */
	public static final String UNREADABLE = "\0";

	public static final ProjectTree EMPTY = of(Map.of());

	public static ProjectTree of(Map<String, String> texts) {
		return new ProjectTree(texts, DeployOptions.of(texts));
	}

	/**
	 * Whether {@code dockermod deploy} has sent it, so that no mounted file is missing.
	 */
	public boolean isComplete() {
		return this.texts.containsKey(DeployOptions.FILE);
	}

	boolean cameFromOwnFolder() {
		return this.options.cameFromOwnFolder();
	}

	/** Returns the names of the snapshots in which two versions differ. */
	public Stream<String> changedSnapshots(ProjectTree other) {
		Map<String, String> own = this.options.snapshots();
		Map<String, String> others = other.options.snapshots();
		return Stream.concat(own.keySet().stream(), others.keySet().stream())
			.distinct()
			.filter((name) -> !Objects.equals(own.get(name), others.get(name)));
	}

	/**
	 * Returns all that it has in the folder, by path.
	 * @param reader returns the entries of a snapshot below a path
	 */
	NavigableMap<String, TreeFile> entries(ProjectId project,
			BiFunction<SnapshotId, String, Map<String, TreeFile>> reader) {
		NavigableMap<String, TreeFile> entries = new TreeMap<>();
		this.options.snapshotsOf(project).forEach((root, snapshot) -> {
			if (!UnixPaths.isIn(root, List.of(".."))) {
				entries.putAll(reader.apply(snapshot, pathOf(root)));
			}
		});
		this.texts.forEach((name, text) -> {
			DeployOptions.Mode own = this.options.modeOf(name, text);
			entries.put(pathOf(name),
					TreeFile.of(text)
						.with(own.mode() & DeployOptions.PERMISSIONS, Objects.requireNonNullElse(own.user(), 0L),
								Objects.requireNonNullElse(own.group(), 0L)));
		});
		List<String> own = List.of(pathOf(DeployOptions.FILE), pathOf(FolderWriter.KEPT));
		entries.keySet().removeIf((path) -> UnixPaths.isIn(path, own));
		addFolders(entries, entries.keySet().stream().flatMap(ProjectTree::above));
		return entries;
	}

	static void addFolders(Map<String, TreeFile> entries, Stream<String> folders) {
		folders.distinct().toList().forEach((path) -> entries.putIfAbsent(path, TreeFile.FOLDER));
	}

	static String pathOf(String name) {
		return name.equals(".") ? name : "./" + name;
	}

	static String nameOf(String path) {
		return path.substring(2);
	}

	/** Returns the folders above a path, up to {@code .}. */
	static Stream<String> above(String path) {
		return Stream.iterate(path, (part) -> !part.equals("."), UnixPaths::parent).map(UnixPaths::parent);
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "ProjectTree" + this.texts.keySet();
	}

}
