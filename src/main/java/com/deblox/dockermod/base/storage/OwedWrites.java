package com.deblox.dockermod.base.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * The newest content of the files that this node could not write. Thread-safe, as long as
 * the writes to one file do not overlap.
 */
final class OwedWrites {

	/**
	 * The limit for the files in folders, in characters, because their number has none.
	 * Beyond it, the content of a failed write is lost.
	 */
	static final long MOST_IN_FOLDERS = 16L << 20;

	private final Map<Path, Owed> owed = new ConcurrentHashMap<>();

	/**
	 * Keeps the content of a failed write.
	 * @param stored the file, or the folder of which it is one of many
	 */
	void add(Path path, Path stored, List<String> lines, Write write) {
		Owed next = new Owed(stored, lines, write);
		boolean fits = stored.equals(path) || next.size + this.owed.entrySet()
			.stream()
			.filter((other) -> !other.getKey().equals(path) && !other.getKey().equals(other.getValue().stored))
			.mapToLong((other) -> other.getValue().size)
			.sum() <= MOST_IN_FOLDERS;
		this.owed.compute(path, (same, before) -> fits ? next : null);
	}

	@Nullable List<String> linesOf(Path path) {
		Owed one = this.owed.get(path);
		return (one != null) ? one.lines : null;
	}

	/**
	 * Keeps older content from replacing the write that follows. The caller then calls
	 * {@link #add} or {@link #remove}.
	 */
	void cancel(Path path) {
		Owed one = this.owed.get(path);
		if (one != null) {
			one.cancel();
		}
	}

	void remove(Path path) {
		this.owed.remove(path);
	}

	synchronized SortedMap<Path, IOException> write() {
		SortedMap<Path, IOException> failures = new TreeMap<>();
		this.owed.forEach((path, one) -> {
			try {
				// one failure stands for all files of a folder
				if (!failures.containsKey(one.stored) && one.write()) {
					this.owed.remove(path, one);
				}
			}
			catch (IOException ex) {
				failures.put(one.stored, ex);
			}
		});
		return failures;
	}

	/** Puts the content on the disk. */
	interface Write {

		void run() throws IOException;

	}

	private static final class Owed {

		private final Path stored;

		private final List<String> lines;

		private final long size;

		private final Write write;

		private boolean isCancelled;

		Owed(Path stored, List<String> lines, Write write) {
			this.stored = stored;
			this.lines = lines;
			this.size = lines.stream().mapToLong(String::length).sum();
			this.write = write;
		}

		synchronized void cancel() {
			this.isCancelled = true;
		}

		synchronized boolean write() throws IOException {
			if (!this.isCancelled) {
				this.write.run();
			}
			return !this.isCancelled;
		}

	}

}
