package com.deblox.dockermod.cli;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Tells whether a backup is whole: its last entry is the manifest, and two empty blocks
 * follow. HTTP alone cannot tell, since a proxy can end a broken stream as if it were
 * complete.
 */
final class ArchiveEnd {

	/** The size of a block of a tar archive. */
	static final int BLOCK = 512;

	private static final byte[] MANIFEST = "manifest.json\0".getBytes(StandardCharsets.US_ASCII);

	private static final byte[] EMPTY = new byte[BLOCK];

	/** Whether the last block with data belongs to the manifest. */
	private boolean isInManifest;

	private long emptyBlocks;

	/** Takes the next bytes. Only the last ones may end inside a block. */
	void inspect(byte[] bytes, int length) {
		for (int at = 0; at + BLOCK <= length; at += BLOCK) {
			if (Arrays.equals(bytes, at, at + BLOCK, EMPTY, 0, BLOCK)) {
				this.emptyBlocks++;
				continue;
			}
			// a volume can contain an archive with a manifest of its own
			this.isInManifest = (this.isInManifest && this.emptyBlocks == 0 && isText(bytes, at))
					|| Arrays.equals(bytes, at, at + MANIFEST.length, MANIFEST, 0, MANIFEST.length);
			this.emptyBlocks = 0;
		}
	}

	/** A header has data after a zero, and a block of JSON has not. */
	private static boolean isText(byte[] bytes, int at) {
		int end = at;
		while (end < at + BLOCK && bytes[end] != 0) {
			end++;
		}
		return Arrays.equals(bytes, end, at + BLOCK, EMPTY, 0, at + BLOCK - end);
	}

	boolean isReached() {
		return this.isInManifest && this.emptyBlocks >= 2;
	}

}
