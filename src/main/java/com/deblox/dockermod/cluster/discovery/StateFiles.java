package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * Locates the files of this node. If a write to one fails, the node owes its content
 * until {@link #writeOwed} or a later write succeeds. Thread-safe.
 */
public final class StateFiles {

	private final MemberProperties members;

	private final OwedWrites owed = new OwedWrites();

	public StateFiles(MemberProperties members) {
		this.members = members;
	}

	/**
	 * Locates a cache file: beside the file of known members, or else in systemd's cache
	 * directory.
	 */
	public CacheFile inCache(String name) {
		if (this.members.remembered() != null) {
			return new CacheFile(this.members.remembered().resolveSibling(name), this.owed);
		}
		String cache = System.getenv("CACHE_DIRECTORY");
		return new CacheFile((cache != null) ? Path.of(cache, name) : null, this.owed);
	}

	/**
	 * Locates a file that must survive a cleanup of caches: in systemd's state directory,
	 * or else beside the cache files.
	 */
	public CacheFile inState(String name) {
		String state = System.getenv("STATE_DIRECTORY");
		return (state != null) ? new CacheFile(Path.of(state, name), this.owed) : inCache(name);
	}

	/**
	 * Tries the failed writes again. Blocks.
	 * @return the failure of each file or folder that is still outdated
	 */
	public SortedMap<Path, IOException> writeOwed() {
		return this.owed.write();
	}

}
