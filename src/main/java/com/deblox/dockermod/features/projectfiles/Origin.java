package com.deblox.dockermod.features.projectfiles;

/**
 * Where the files of a deploy come from. This tells what its client has seen of the
 * project's folder on the host, and so what the deploy may replace there.
 */
public enum Origin {

	/** An apply, whose client has opened the files in the project's folder. */
	OPENED_FOLDER,

	/** An apply of files that only the cluster keeps. */
	OPENED_COPY,

	/** A deploy whose client works in the project's folder. */
	OWN_FOLDER,

	/** A deploy from any other folder, such as a checkout on a laptop. */
	OTHER_FOLDER,

	/** A rollback to the files of an earlier deploy. */
	HISTORY;

	/** Whether the client has opened the project, and sends the versions that it saw. */
	public boolean isApply() {
		return this == OPENED_FOLDER || this == OPENED_COPY;
	}

	/** Whether the files were read in the project's folder. */
	public boolean isFolder() {
		return this == OPENED_FOLDER || this == OWN_FOLDER;
	}

	/** Whether the client has not seen the files that the deploy replaces. */
	public boolean isRemote() {
		return this == OTHER_FOLDER || this == HISTORY;
	}

}
