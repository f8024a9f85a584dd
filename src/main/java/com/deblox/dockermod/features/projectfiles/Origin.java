package com.deblox.dockermod.features.projectfiles;

/**
 * Where the files of a deploy come from. This tells what its client has seen of the
 * project's folder on the host, and so what the deploy may replace there.
 */
public enum Origin {

	/**
	 * An apply, whose client has opened the files in the project's folder, or the
	 * cluster's copy.
	 */
	OPENED,

	/** A restore, which applies the files of a backup in the place of any others. */
	BACKUP,

	/** A deploy whose client works in the project's folder. */
	OWN_FOLDER,

	/** A deploy from any other folder, such as a checkout on a laptop. */
	OTHER_FOLDER,

	/** A rollback to the files of an earlier deploy. */
	HISTORY,

	/**
	 * A restart with the files of the last deploy, which undoes no edit in the folder.
	 */
	LAST_DEPLOY;

	/**
	 * Whether the request has only the wanted texts, and no mounted folders to exchange.
	 */
	public boolean isApply() {
		return this == OPENED || this == BACKUP;
	}

	/** Whether the client has not seen the files that the deploy replaces. */
	public boolean isRemote() {
		return this == OTHER_FOLDER || this == HISTORY || this == LAST_DEPLOY;
	}

}
