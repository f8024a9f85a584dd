package com.deblox.dockermod.features.backups.save;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.server.web.BadRequests;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Puts the files of a tar archive below a tree of a backup. A user's container can print
 * anything, so this class writes each header anew, and passes only files and folders in
 * that tree. Commons Compress would read a name of any length into memory.
 */
public final class RelocatedTar {

	private static final int PIECE = 64 * 1024;

	/** A header can claim any size. */
	private static final long MOST_FILLED = 1L << 30;

	private static final int LONGEST_NAME = 4096;

	private static final int PERMISSIONS = 0b111_111_111;

	private final InputStream tar;

	private final String tree;

	private final String title;

	private long left;

	private boolean hasFiles;

	private @Nullable IOException failure;

	/**
	 * Reads nothing yet.
	 * @param title names the source at the start of a sentence
	 */
	public RelocatedTar(InputStream tar, String tree, String title) {
		this.tar = tar;
		this.tree = tree;
		this.title = title;
	}

	/**
	 * Returns the next bytes, or {@code null} in the place of the archive's end.
	 * @throws IOException between two files
	 * @throws UncheckedIOException within a file, so that no other one can follow
	 */
	public byte @Nullable [] next() throws IOException {
		if (this.left > 0) {
			byte[] piece = readContent((int) Math.min(this.left, PIECE));
			this.left -= piece.length;
			return piece;
		}
		if (this.failure != null) {
			throw this.failure;
		}
		byte[] block = read(TarHeaders.BLOCK);
		if (Arrays.equals(block, new byte[TarHeaders.BLOCK])) {
			// a command reports its failure at the end
			this.tar.transferTo(OutputStream.nullOutputStream());
			if (!this.hasFiles) {
				throw malformed("has no files");
			}
			return null;
		}
		TarArchiveEntry entry = parse(block);
		if (!entry.isGNULongNameEntry() || entry.getSize() > LONGEST_NAME) {
			return header(entry.getName(), entry);
		}
		String name = new String(read((int) entry.getSize() + TarHeaders.padding(entry)), StandardCharsets.UTF_8);
		return header(name.split("\0", 2)[0], parse(read(TarHeaders.BLOCK)));
	}

	/** Fills a file that is cut off with zeros, so that further files can follow it. */
	private byte[] readContent(int length) {
		try {
			return (this.failure == null) ? read(length) : new byte[length];
		}
		catch (IOException ex) {
			if (this.left > MOST_FILLED) {
				throw new UncheckedIOException(ex);
			}
			this.failure = ex;
			return new byte[length];
		}
	}

	private byte[] header(String name, TarArchiveEntry entry) throws IOException {
		String path = UnixPaths.clean(this.tree + "/" + name);
		boolean isFolder = entry.getLinkFlag() == TarConstants.LF_DIR;
		if (!UnixPaths.isIn(path, List.of(this.tree)) || !(isFolder || entry.getLinkFlag() == TarConstants.LF_NORMAL)) {
			throw malformed("has " + BadRequests.shown(name) + ", which is no file or folder of the database");
		}
		long mode = entry.getMode() & PERMISSIONS;
		if (isFolder) {
			// the copy of the volume has the data directory itself, and each start of a
			// server changes the times of the other folders
			return path.equals(this.tree) ? new byte[0] : TarHeaders.of(TarHeaders.folder(path + "/", mode,
					entry.getLongUserId(), entry.getLongGroupId(), TarHeaders.FIXED_TIME));
		}
		this.hasFiles = true;
		this.left = entry.getSize() + TarHeaders.padding(entry);
		return TarHeaders.of(TarHeaders.file(path, entry.getSize(), mode, entry.getLongUserId(), entry.getLongGroupId(),
				TarHeaders.modified(entry)));
	}

	private TarArchiveEntry parse(byte[] block) throws IOException {
		try {
			TarArchiveEntry entry = TarHeaders.parse(block);
			if (entry.isCheckSumOK() && entry.getSize() < Long.MAX_VALUE / 2) {
				return entry;
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			// the library's message quotes the bytes
		}
		throw malformed("is no tar archive");
	}

	private byte[] read(int length) throws IOException {
		byte[] bytes = new byte[length];
		if (this.tar.readNBytes(bytes, 0, length) < length) {
			throw malformed("is cut off");
		}
		return bytes;
	}

	private IOException malformed(String fault) {
		return new IOException(
				this.title + " " + fault + ": check that the label " + Labels.BACKUP + " fits its image");
	}

}
