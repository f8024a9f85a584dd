package com.deblox.dockermod.cluster.membership;

import java.time.Instant;

import com.deblox.dockermod.base.linux.Inodes;
import org.jspecify.annotations.Nullable;

/**
 * The file system with the data root of a daemon, in the figures of {@code df}.
 *
 * @param free the bytes that are still available
 * @param used the bytes that files take. The rest of the size is reserved for root
 * @param total its size in bytes
 * @param fullSince the time since which it is nearly full, or {@code null}
 * @param usage what takes the room of a nearly full disk, in sentences, or an empty
 * string
 */
public record DiskSpace(long free, long used, long total, Inodes inodes, @Nullable Instant fullSince, String usage) {

	private static final long ROOM = 1L << 30;

	/** An image has about so many files. */
	private static final long INODES = 20_000;

	private static final long ROOM_FOR_FILES = 100L << 20;

	private static final long INODES_FOR_FILES = 1000;

	/** Describes a disk of which only two figures are known. */
	public DiskSpace(long free, long total, @Nullable Instant fullSince) {
		this(free, total - free, total, Inodes.UNKNOWN, fullSince, "");
	}

	public DiskSpace with(@Nullable Instant fullSince, String usage) {
		return new DiskSpace(this.free, this.used, this.total, this.inodes, fullSince, usage);
	}

	/** A large disk counts as nearly full long before containers fail. */
	boolean hasRoom() {
		return this.fullSince == null || (this.free >= ROOM && !this.inodes.areFewerThan(INODES));
	}

	/** Whether even the node's own files may not fit. */
	public boolean isExhausted() {
		return this.fullSince != null && (this.free < ROOM_FOR_FILES || this.inodes.areFewerThan(INODES_FOR_FILES));
	}

}
