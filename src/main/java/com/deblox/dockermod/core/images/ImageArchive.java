package com.deblox.dockermod.core.images;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.docker.TarHeaders;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * The archive of a saved image without some of its layers: a tar with one file for each
 * layer, as daemons write it since version 25. A daemon does not read the file of a layer
 * that it has. For one thread.
 */
final class ImageArchive extends BulkStream {

	static final String BLOBS = "blobs/sha256/";

	/** More than the extended headers of one file ever need. */
	private static final int MAX_EXTENSION = 64 * 1024;

	private final InputStream tar;

	private final Set<String> omitted;

	/** The headers of the file that comes next. */
	private InputStream headers = InputStream.nullInputStream();

	/** The bytes of the current file that are not read yet, with its padding. */
	private long remaining;

	/**
	 * Filters an archive that has all layers.
	 * @param omitted the digests of the layers to leave out, in hexadecimal
	 */
	ImageArchive(InputStream tar, Set<String> omitted) {
		this.tar = tar;
		this.omitted = omitted;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		int read = this.headers.read(bytes, offset, length);
		while (read < 0 && this.remaining == 0) {
			if (!next()) {
				return -1;
			}
			read = this.headers.read(bytes, offset, length);
		}
		if (read < 0) {
			read = this.tar.read(bytes, offset, (int) Math.min(length, this.remaining));
			this.remaining -= Math.max(0, read);
		}
		return read;
	}

	/** Moves to the next file that is not left out. */
	private boolean next() throws IOException {
		ByteArrayOutputStream headers = new ByteArrayOutputStream();
		while (true) {
			byte[] header = this.tar.readNBytes(TarHeaders.BLOCK);
			if (header.length == 0) {
				return false;
			}
			headers.write(header);
			if (header.length < TarHeaders.BLOCK || header[0] == 0) {
				// the end of the archive
				this.remaining = Long.MAX_VALUE;
				break;
			}
			TarArchiveEntry entry = TarHeaders.parse(header);
			long size = entry.getSize() + TarHeaders.padding(entry);
			if (entry.isPaxHeader() || entry.isGlobalPaxHeader() || entry.isGNULongNameEntry()) {
				if (size > MAX_EXTENSION) {
					throw new IOException("The archive of the image has a header of " + size + " bytes");
				}
				headers.write(this.tar.readNBytes((int) size));
			}
			else if (isOmitted(entry.getName())) {
				this.tar.skipNBytes(size);
				headers.reset();
			}
			else {
				this.remaining = size;
				break;
			}
		}
		this.headers = new ByteArrayInputStream(headers.toByteArray());
		return true;
	}

	private boolean isOmitted(String name) {
		return name.startsWith(BLOBS) && this.omitted.contains(name.substring(BLOBS.length()));
	}

	@Override
	public void close() throws IOException {
		this.tar.close();
	}

}
