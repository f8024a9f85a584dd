package com.deblox.dockermod.base.storage;

import java.io.IOException;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the error of a full disk, and says which disk it is. Daemons and programs
 * name a temporary file at most.
 */
public final class FullDisk {

	private static final Pattern CAUSE = Pattern.compile("no space left on device|disk quota exceeded",
			Pattern.CASE_INSENSITIVE);

	/** The kernel has one error for both. */
	private static final String OR_INODES = ", or inodes if 'df -i' shows none";

	private FullDisk() {
	}

	public static boolean isCause(@Nullable String error) {
		return error != null && CAUSE.matcher(error).find();
	}

	/** Chooses the remedy for a file that a node cannot write. */
	public static String remedy(IOException failure) {
		return isCause(failure.getMessage()) ? "free space on its disk" + OR_INODES
				: "let the node write to its folder";
	}

	/**
	 * Adds the disk and the remedy to the error of a full disk.
	 * @param folder a folder on the disk
	 */
	public static String explain(String error, NodeName node, String folder) {
		return error.strip().replaceFirst("\\.$", "") + ". The disk of " + folder + " on " + node
				+ " is full: free space there" + OR_INODES + ", and try again";
	}

}
