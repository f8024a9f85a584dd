package com.deblox.dockermod.features.git;

import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One of the three entries of a project, or its deletion. Other versions read these
 * names. They have keys of their own, so that the check of a home that is cut off cannot
 * overwrite a pause, and a backup of the cluster has only the source.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GitEntry(String key, long changed, @Nullable GitSource source, @Nullable Mode mode,
		@Nullable GitCheck check) implements DurableMap.Value {

	static GitEntry deleted(String key) {
		return new GitEntry(key, 0, null, null, null);
	}

	/** Only the time of a check changes each minute. */
	@Override
	public boolean repeats(DurableMap.Value earlier) {
		return this.check != null && earlier instanceof GitEntry entry && entry.check != null
				&& this.check.at(0).equals(entry.check.at(0));
	}

	@Override
	public DiskNeed diskNeed() {
		return DiskNeed.ifStored("A restart of all nodes can undo this change of a followed branch, because");
	}

	/**
	 * What people have decided last.
	 *
	 * @param source the id of the source
	 * @param since in milliseconds since 1970
	 * @param pausedBy the cause of a pause, as in {@code a rollback by alice}, or empty
	 */
	record Mode(String source, long since, String pausedBy) {
	}

}
