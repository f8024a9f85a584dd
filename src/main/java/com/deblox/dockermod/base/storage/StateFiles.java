package com.deblox.dockermod.base.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;

import org.jspecify.annotations.Nullable;

/**
 * Locates the files of this node. If a write to one fails, the node owes its content
 * until {@link #writeOwed} or a later write succeeds. Thread-safe.
 */
public final class StateFiles {

	private final @Nullable Path knownMembers;

	private final OwedWrites owed = new OwedWrites();

	/** Takes the file of known members, if the settings name one. */
	public StateFiles(@Nullable Path knownMembers) {
		this.knownMembers = knownMembers;
	}

	/**
	 * Locates a cache file: beside the file of known members, or else in systemd's cache
	 * directory.
	 */
	public DurableFile inCache(String name) {
		if (this.knownMembers != null) {
			return new DurableFile(this.knownMembers.resolveSibling(name), this.owed);
		}
		String cache = System.getenv("CACHE_DIRECTORY");
		return new DurableFile((cache != null) ? Path.of(cache, name) : null, this.owed);
	}

	/**
	 * Locates a file that must survive a cleanup of caches: in systemd's state directory,
	 * or else beside the cache files.
	 */
	public DurableFile inState(String name) {
		String state = System.getenv("STATE_DIRECTORY");
		return (state != null) ? new DurableFile(Path.of(state, name), this.owed) : inCache(name);
	}

	/**
	 * Tries the failed writes again. Blocks.
	 * @return the failure of each file or folder that is still outdated
	 */
	public SortedMap<Path, IOException> writeOwed() {
		return this.owed.write();
	}

}
