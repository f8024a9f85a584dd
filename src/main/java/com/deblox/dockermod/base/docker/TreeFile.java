package com.deblox.dockermod.base.docker;

import java.nio.charset.StandardCharsets;
import java.util.function.LongFunction;

import com.deblox.dockermod.base.bytes.Sha256;

/**
 * An entry of a {@link Snapshot}, with the way to its content.
 *
 * @param content returns at least one byte of the file from a position, and none beyond
 * its end
 */
public record TreeFile(Snapshot.Entry entry, LongFunction<byte[]> content) {

	private static final int PRIVATE = 0b110_000_000;

	private static final int SEARCHABLE = 0b111_101_101;

	/** A folder that everybody may read. */
	public static final TreeFile FOLDER = new TreeFile(
			new Snapshot.Entry("", Snapshot.Type.FOLDER, SEARCHABLE, 0, 0, 0, ""), (at) -> new byte[0]);

	/** Returns a file that only root may read. */
	public static TreeFile of(byte[] bytes, String digest) {
		return new TreeFile(new Snapshot.Entry("", Snapshot.Type.FILE, PRIVATE, 0, 0, bytes.length, digest),
				(at) -> bytes);
	}

	public static TreeFile of(String text) {
		return of(text.getBytes(StandardCharsets.UTF_8), Sha256.hex(text));
	}

	public TreeFile with(long mode, long user, long group) {
		return new TreeFile(this.entry.with(mode, user, group), this.content);
	}

}
