package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.cluster.replication.DurableMap;

/**
 * How the last backups of a subject have ended. Its JSON is a stored format.
 *
 * @param changed the end of the last backup, in milliseconds since 1970
 * @param completed the end of the last complete one, or 0 if there was none
 * @param error why the last backup is not complete, or an empty string
 */
record BackupRecord(BackupSubject subject, long changed, long completed, String error) implements DurableMap.Value {

	@Override
	public String key() {
		return this.subject.key();
	}

}
