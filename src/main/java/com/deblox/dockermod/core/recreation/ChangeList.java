package com.deblox.dockermod.core.recreation;

import java.io.InputStream;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a daemon's list of the changed files of a container in bounded memory. The
 * container decides how long that list is. A new folder stands for all that is in it, so
 * only the top-level paths in such folders are kept. For one list.
 */
final class ChangeList {

	private static final int MOST_PATHS = 10_000;

	/**
	 * The maximum total length of the paths outside new folders, and again of those
	 * inside.
	 */
	private static final int MOST_CHARACTERS = 500_000;

	static final Comparator<String> HIGHEST_FIRST = Comparator
		.comparingLong((path) -> path.chars().filter((character) -> character == '/').count());

	private final List<String> mounts;

	private final NavigableMap<String, Integer> kinds = new TreeMap<>();

	private final Set<String> newFolders = new HashSet<>();

	private final Queue<Map.Entry<String, Integer>> inNewFolders = new PriorityQueue<>(
			Map.Entry.comparingByKey(HIGHEST_FIRST.reversed()));

	private int characters;

	private int charactersInNewFolders;

	private boolean isFolded;

	private ChangeList(List<String> mounts) {
		this.mounts = mounts;
	}

	/**
	 * Reads a list, in which a folder comes before its files.
	 * @param mounts the paths of the container's mounts
	 */
	static ChangedFiles read(InputStream json, List<String> mounts) {
		ChangeList list = new ChangeList(mounts);
		boolean isCut = false;
		try (MappingIterator<JsonNode> changes = JsonMapper.shared().readerFor(JsonNode.class).readValues(json)) {
			while (!isCut && changes.hasNextValue()) {
				JsonNode change = changes.nextValue();
				// a daemon sends null for a container without changes
				isCut = change != null && change.isObject()
						&& !list.add(change.path("Path").asString(""), change.path("Kind").asInt());
			}
		}
		list.inNewFolders.forEach((change) -> list.kinds.put(change.getKey(), change.getValue()));
		return new ChangedFiles(list.kinds, mounts, list.isFolded, isCut);
	}

	/** Returns whether the list has room for more. */
	private boolean add(String path, int kind) {
		if (Stream.iterate(UnixPaths.parent(path), (folder) -> folder.length() > 1, UnixPaths::parent)
			.anyMatch(this.newFolders::contains)) {
			this.inNewFolders.add(Map.entry(path, kind));
			this.charactersInNewFolders += path.length();
			while (this.inNewFolders.size() > ChangedFiles.MOST || this.charactersInNewFolders > MOST_CHARACTERS) {
				this.isFolded = true;
				this.charactersInNewFolders -= this.inNewFolders.remove().getKey().length();
			}
			return true;
		}
		this.kinds.put(path, kind);
		this.characters += path.length();
		if (kind == ChangedFiles.ADDED
				&& this.mounts.stream().noneMatch((mount) -> UnixPaths.isIn(mount, List.of(path)))) {
			this.newFolders.add(path);
		}
		return this.kinds.size() <= MOST_PATHS && this.characters <= MOST_CHARACTERS;
	}

}
