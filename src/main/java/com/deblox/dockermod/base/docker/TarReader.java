package com.deblox.dockermod.base.docker;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.base.bytes.BulkStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Reads a daemon's tar archive with Commons Compress. The library alone keeps headers of
 * any size in memory, and takes an archive that is cut off between two files for a
 * complete one. The reader never reads ahead, and leaves the stream open. For one thread.
 */
public final class TarReader {

	/** The bytes of all headers of one file: Go's own limit, and some blocks. */
	static final int MAX_HEADER_BYTES = 1024 * 1024 + 8 * TarHeaders.BLOCK;

	/** The library recurses for each header of a file. Daemons write at most three. */
	private static final int MAX_HEADERS = 8;

	private final Parser parser;

	/** The library skips in pieces that are too small for large files. */
	private final byte[] skipped = new byte[64 * 1024];

	private long bytesLeft;

	private int headersLeft;

	public TarReader(InputStream tar) {
		this.parser = new Parser(new Source(tar));
	}

	/**
	 * Skips the rest of the current file, and reads the headers of the next one.
	 * @return the entry, or {@code null} at the end of the archive
	 * @throws IOException if the archive is cut off or malformed
	 */
	public @Nullable TarArchiveEntry next() throws IOException {
		boolean hasContent = this.parser.getCurrentEntry() != null;
		while (hasContent) {
			hasContent = this.parser.read(this.skipped) >= 0;
		}
		this.bytesLeft = MAX_HEADER_BYTES;
		this.headersLeft = MAX_HEADERS;
		TarArchiveEntry entry = this.parser.getNextEntry();
		this.bytesLeft = Long.MAX_VALUE;
		if (entry != null) {
			if (entry.isSparse()) {
				// its holes would be endless content
				throw new IOException("The archive has a sparse file, which no daemon writes");
			}
			// the library reads binary ids as signed numbers of 32 bits
			entry.setUserId(Integer.toUnsignedLong((int) entry.getLongUserId()));
			entry.setGroupId(Integer.toUnsignedLong((int) entry.getLongGroupId()));
		}
		return entry;
	}

	/** Returns the content of the current file. */
	public InputStream content() {
		return this.parser;
	}

	private final class Parser extends TarArchiveInputStream {

		Parser(InputStream source) {
			super(source, TarHeaders.BLOCK, StandardCharsets.UTF_8.name());
		}

		@Override
		protected byte @Nullable [] readRecord() throws IOException {
			if (isAtEOF()) {
				// one empty block ends the archive
				return null;
			}
			byte[] header = super.readRecord();
			// global headers would add up over the whole archive
			if (--TarReader.this.headersLeft < 0
					|| header[TarConstants.LF_OFFSET] == TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER) {
				throw new IOException("The archive has headers that no daemon writes");
			}
			return header;
		}

	}

	/** Counts below the library, which reads sparse maps past its own methods. */
	private final class Source extends BulkStream {

		private final InputStream tar;

		Source(InputStream tar) {
			this.tar = tar;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			int read = this.tar.read(bytes, offset, length);
			if (read < 0) {
				throw new EOFException("The archive is cut off");
			}
			TarReader.this.bytesLeft -= read;
			if (TarReader.this.bytesLeft < 0) {
				throw new IOException("The archive has a header of more than 1 MiB");
			}
			return read;
		}

	}

}
