package com.deblox.dockermod.core.index;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.cluster.membership.KnownHosts;
import org.jspecify.annotations.Nullable;

/**
 * The changes of the index that the {@link OtherHostsFile} lacks. Thread-safe.
 */
final class IndexChanges {

	/** Bounds the memory. After more changes, the whole file is written again. */
	static final int MOST = 10_000;

	private Map<String, StoredHosts.Entry> written = new HashMap<>();

	private Set<String> removed = new HashSet<>();

	/** A new process knows nothing of the file. */
	private boolean hasOverflowed = true;

	synchronized void add(StoredHosts.@Nullable Entry before, StoredHosts.@Nullable Entry now) {
		if (before != null && !this.hasOverflowed) {
			this.written.remove(before.key());
			this.removed.add(before.key());
		}
		if (now != null && !this.hasOverflowed) {
			this.removed.remove(now.key());
			this.written.put(now.key(), now);
		}
		this.hasOverflowed |= this.written.size() + this.removed.size() > MOST;
	}

	/** Returns the changes and forgets them, or {@code null} if they were too many. */
	synchronized @Nullable StoredHosts take(KnownHosts known, List<String> ownCopies) {
		StoredHosts changes = this.hasOverflowed ? null
				: StoredHosts.of(known, this.written.values(), ownCopies, List.copyOf(this.removed));
		this.written = new HashMap<>();
		this.removed = new HashSet<>();
		this.hasOverflowed = false;
		return changes;
	}

}
