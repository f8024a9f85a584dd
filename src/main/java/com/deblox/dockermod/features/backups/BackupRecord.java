package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.cluster.replication.DurableMap;
import org.jspecify.annotations.Nullable;

/**
 * How the last backups of a subject have ended. Its JSON is a stored format.
 *
 * @param changed the end of the last backup, in milliseconds since 1970
 * @param completed the end of the last complete one, or 0 if there was none
 * @param error why the last backup is not complete, or an empty string
 * @param daemon the id of a daemon that has containers of the project, or {@code null}
 * after their removal
 */
record BackupRecord(BackupSubject subject, long changed, long completed, String error,
		@Nullable String daemon) implements DurableMap.Value {

	/** Adds only a millisecond, so that the record of a later backup wins. */
	BackupRecord on(@Nullable String daemon) {
		return new BackupRecord(this.subject, this.changed + 1, this.completed, this.error, daemon);
	}

	@Override
	public String key() {
		return this.subject.key();
	}

}
