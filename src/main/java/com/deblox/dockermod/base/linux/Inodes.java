package com.deblox.dockermod.base.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * The inodes of a file system, as {@code df -i} shows them. Each file needs one.
 *
 * @param total 0 if the file system has no fixed number, as Btrfs, or if it is unknown
 */
public record Inodes(long free, long total) {

	public static final Inodes UNKNOWN = new Inodes(0, 0);

	/** More than any {@code struct statvfs} of Linux needs. */
	private static final int STRUCT_WORDS = 32;

	private static final int F_FILES = 5;

	private static final int F_FAVAIL = 7;

	/** Measures the file system of a file. Java's own classes tell only its bytes. */
	public static Inodes of(Path file) {
		if (!System.getProperty("os.name").equals("Linux") || ValueLayout.ADDRESS.byteSize() != Long.BYTES) {
			return UNKNOWN;
		}
		try (Arena arena = Arena.ofConfined()) {
			MemorySegment name = arena.allocateFrom(file.toString());
			MemorySegment struct = arena.allocate(ValueLayout.JAVA_LONG, STRUCT_WORDS);
			return (CLibrary.call(() -> (int) Function.STATVFS.invokeExact(name, struct)) != 0) ? UNKNOWN
					: new Inodes(struct.getAtIndex(ValueLayout.JAVA_LONG, F_FAVAIL),
							struct.getAtIndex(ValueLayout.JAVA_LONG, F_FILES));
		}
	}

	public boolean areFewerThan(long count) {
		return this.total > 0 && this.free < count;
	}

	/** Loads only on Linux. */
	private static final class Function {

		static final MethodHandle STATVFS = CLibrary.function("statvfs",
				FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));

	}

}
