package com.deblox.dockermod.cluster.replication;

/**
 * Says that a value of a {@link DurableMap} must reach the disk of the node that writes
 * it.
 *
 * @param message the start of the error, which goes on with the name of the node and what
 * is wrong with its disk
 * @param needsFolder whether it is also an error that the node has no folder for its
 * state
 */
public record DiskNeed(String message, boolean needsFolder) {

	/** For what a user enters, and expects to stay, such as "a secret". */
	public static DiskNeed ofSetting(String subject) {
		return always("The change of " + subject + " holds, but a restart of all nodes can undo it, because");
	}

	public static DiskNeed always(String message) {
		return new DiskNeed(message, true);
	}

	/** For work that must also run on a node that stores nothing. */
	public static DiskNeed ifStored(String message) {
		return new DiskNeed(message, false);
	}

}
