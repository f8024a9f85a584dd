package com.deblox.dockermod.base.docker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * The index of a file or a folder that never changes. The contents of its files, one
 * after the other, are cut into chunks. The index and each chunk are <em>blobs</em>,
 * whose ids are their SHA-256. Its JSON is a stored format.
 *
 * @param entries the root, and then each entry after its folder
 */
public record Snapshot(List<Entry> entries, List<Chunk> chunks) {

	public static final int LARGEST_CHUNK = 1024 * 1024;

	/** The permissions, with the bits for setuid, setgid and sticky. */
	public static final int MODE = 0b111_111_111_111;

	private static final int GROUP_WRITES = 0b000_010_000;

	private static final int OWNER_RUNS = 0b001_000_000;

	private static final int LONGEST_PATH = 2000;

	/**
	 * Refuses an index whose names could lead out of its root, also through one of its
	 * links.
	 */
	public Snapshot {
		entries = List.copyOf(entries);
		chunks = List.copyOf(chunks);
		check(!entries.isEmpty() && entries.getFirst().type() != Type.LINK);
		Map<String, Type> types = new HashMap<>();
		long size = 0;
		for (Entry entry : entries) {
			String name = entry.name();
			int slash = name.lastIndexOf('/');
			check(types.isEmpty() ? name.isEmpty() : (slash >= 0 && types.get(name.substring(0, slash)) == Type.FOLDER
					&& !List.of("", ".", "..").contains(name.substring(slash + 1))));
			check(types.put(name, entry.type()) == null && isPath(name) && isPath(entry.content()));
			check((entry.type() == Type.FILE) ? entry.size() >= 0 : entry.size() == 0);
			check((entry.mode() & ~MODE) == 0 && (entry.user() | entry.group()) >>> Integer.SIZE == 0);
			size = Math.addExact(size, entry.size());
		}
		chunks.forEach(
				(chunk) -> check(DockerFormat.isId(chunk.id()) && chunk.size() > 0 && chunk.size() <= LARGEST_CHUNK));
		check(size == chunks.stream().mapToLong(Chunk::size).sum());
	}

	private static boolean isPath(String text) {
		return text.length() <= LONGEST_PATH && text.indexOf('\0') < 0;
	}

	private static void check(boolean isSound) {
		if (!isSound) {
			throw new IllegalArgumentException("The index of the snapshot is malformed");
		}
	}

	public long size() {
		return this.chunks.stream().mapToLong(Chunk::size).sum();
	}

	/**
	 * Whether another snapshot differs only as two checkouts of one commit do: in owner
	 * and umask.
	 */
	public boolean isLike(Snapshot other) {
		return comparable().equals(other.comparable());
	}

	private List<Entry> comparable() {
		return this.entries.stream().map((entry) -> entry.with(entry.mode() | GROUP_WRITES, 0, 0)).toList();
	}

	/** The kinds of entries. */
	public enum Type {

		FILE, FOLDER, LINK

	}

	/**
	 * A file, a folder or a symbolic link.
	 *
	 * @param name its path below the root, as in {@code /css/site.css}. That of the root
	 * is empty
	 * @param content the SHA-256 of a file, or the target of a link
	 */
	public record Entry(String name, Type type, long mode, long user, long group, long size, String content) {

		public Entry {
			Objects.requireNonNull(type);
		}

		public Entry with(long mode, long user, long group) {
			return new Entry(this.name, this.type, mode, user, group, this.size, this.content);
		}

		/**
		 * Compares what git would compare: the type, the content, and whether a file is
		 * executable.
		 */
		public boolean matches(@Nullable Entry other) {
			return other != null && this.type == other.type && this.content.equals(other.content) && runsLike(other);
		}

		public boolean runsLike(Entry other) {
			return this.type != Type.FILE || ((this.mode ^ other.mode) & OWNER_RUNS) == 0;
		}

	}

	/** A part of the contents. */
	public record Chunk(String id, int size) {
	}

}
