package com.deblox.dockermod.cluster.membership;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The file system with the data root of a daemon.
 *
 * @param free the bytes that are still available
 * @param total its size in bytes
 * @param fullSince the time since which it is nearly full, or {@code null}
 * @param usage what takes the room of a nearly full disk, in sentences, or an empty
 * string
 */
public record DiskSpace(long free, long total, @Nullable Instant fullSince, String usage) {

	private static final long ROOM = 1L << 30;

	private static final long ROOM_FOR_FILES = 100L << 20;

	public DiskSpace(long free, long total, @Nullable Instant fullSince) {
		this(free, total, fullSince, "");
	}

	/** A large disk counts as nearly full long before containers fail. */
	boolean hasRoom() {
		return this.fullSince == null || this.free >= ROOM;
	}

	/** Whether even the node's own files may not fit. */
	public boolean isExhausted() {
		return this.fullSince != null && this.free < ROOM_FOR_FILES;
	}

}
