package com.deblox.dockermod.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

import com.deblox.dockermod.base.docker.TarHeaders;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds checksums to a backup as it passes. A file {@code checksums/N} lists the files
 * since the previous one, so neither a writer nor a {@link CheckedBackup} keeps millions
 * of them. Each record is a CRC-32C of the file's bytes in the archive, a blank, the
 * name, and a zero byte. The manifest has the checksum of all lists and of itself. For
 * one stream.
 */
public final class BackupChecksums {

	static final String FOLDER = "checksums/";

	/** A list ends with the record that reaches this length. Readers rely on it. */
	static final int LIST_LENGTH = 256 * 1024;

	/** The manifest has the compose files, with their passwords. */
	private static final int PRIVATE = 0b110_000_000;

	private final TarScanner scanner = new TarScanner();

	private final StringBuilder list = new StringBuilder();

	private final CRC32C total = new CRC32C();

	private long files;

	private long lists;

	/**
	 * Passes the next bytes of the files, and can change their headers in place.
	 * @return these bytes, with the lists that are due
	 * @throws IOException if the archive is malformed
	 */
	public byte[] pass(byte[] piece) throws IOException {
		ByteArrayOutputStream out = new ByteArrayOutputStream(0);
		int written = 0;
		for (int at = 0; at < piece.length;) {
			if (this.scanner.isAtHeader(piece.length - at) && this.scanner.isSparse()) {
				StableHeaders.dropProcessId(piece, at);
			}
			at += this.scanner.take(piece, at, piece.length - at, (name, checksum, content) -> add(name, checksum));
			if (isFull()) {
				out.write(piece, written, at - written);
				out.writeBytes(file(FOLDER + (this.lists + 1), takeList()));
				written = at;
			}
		}
		if (written == 0) {
			return piece;
		}
		out.write(piece, written, piece.length - written);
		return out.toByteArray();
	}

	/** Whether the bytes so far end with a whole file. */
	public boolean isBetweenFiles() {
		return this.scanner.isBetweenFiles();
	}

	/**
	 * Returns the end of the archive: the last list, the manifest, and the empty blocks.
	 */
	public byte[] end(ObjectNode manifest) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		out.writeBytes(file(FOLDER + (this.lists + 1), takeList()));
		manifest.set(BackupManifest.CHECKSUMS, sum(manifest));
		out.writeBytes(file(BackupManifest.FILE, (manifest.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8)));
		out.writeBytes(new byte[TarHeaders.END]);
		return out.toByteArray();
	}

	void add(String name, int checksum) {
		this.list.append(HexFormat.of().toHexDigits(checksum)).append(' ').append(name).append('\0');
		this.files++;
	}

	boolean isFull() {
		return this.list.length() >= LIST_LENGTH;
	}

	byte[] takeList() {
		byte[] bytes = this.list.toString().getBytes(StandardCharsets.ISO_8859_1);
		this.list.setLength(0);
		this.total.update(bytes);
		this.lists++;
		return bytes;
	}

	/** Returns the manifest's checksum. Call it once, after the last list. */
	ObjectNode sum(ObjectNode manifest) {
		this.total
			.update(manifest.deepCopy().without(BackupManifest.CHECKSUMS).toString().getBytes(StandardCharsets.UTF_8));
		return manifest.objectNode()
			.put("algorithm", "crc32c")
			.put("files", this.files)
			.put("total", HexFormat.of().toHexDigits((int) this.total.getValue()));
	}

	/** Returns a file of a backup with its header. Only its owner can read it. */
	public static byte[] file(String name, byte[] content) {
		TarArchiveEntry entry = TarHeaders.file(name, content.length, PRIVATE, 0, 0, TarHeaders.FIXED_TIME);
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		out.writeBytes(TarHeaders.of(entry));
		out.writeBytes(Arrays.copyOf(content, content.length + TarHeaders.padding(entry)));
		return out.toByteArray();
	}

}
