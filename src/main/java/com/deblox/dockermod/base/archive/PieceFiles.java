package com.deblox.dockermod.base.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * Turns a stream of unknown length into a folder of numbered files in a tar archive. A
 * header needs the size of its file, and in this way no host needs room for the whole.
 */
public final class PieceFiles {

	private static final int PIECE = 1024 * 1024;

	private final InputStream content;

	private final String tree;

	private final @Nullable String errorIfEmpty;

	private long count;

	public PieceFiles(InputStream content, String tree, @Nullable String errorIfEmpty) {
		this.content = content;
		this.tree = tree;
		this.errorIfEmpty = errorIfEmpty;
	}

	/** Returns the next file with its header, or {@code null} after the last one. */
	public byte @Nullable [] next() throws IOException {
		byte[] piece = this.content.readNBytes(PIECE);
		if (piece.length > 0) {
			return BackupChecksums.file(String.format(Locale.ROOT, "%s/%09d", this.tree, ++this.count), piece);
		}
		if (this.count == 0 && this.errorIfEmpty != null) {
			throw new IOException(this.errorIfEmpty);
		}
		return null;
	}

}
