package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipEncoding;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/**
 * Single tar headers from Commons Compress, with names in UTF-8. The library writes whole
 * archives to an output stream, but a request pulls its body from an input stream.
 */
public final class TarHeaders {

	/** The size of a header, and the unit of all content. */
	public static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;

	/** The size of the zeros that end an archive. */
	public static final int END = 2 * BLOCK;

	/**
	 * The time of a file that has none of its own, so that equal content gives equal
	 * archives. It is the year 2000, because tar can warn of 1970.
	 */
	public static final long FIXED_TIME = 946_684_800;

	private static final ZipEncoding NAMES = ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8);

	private TarHeaders() {
	}

	/**
	 * Describes an ordinary file.
	 * @param modified the time of the last change, in seconds since 1970
	 */
	public static TarArchiveEntry file(String name, long size, long mode, long user, long group, long modified) {
		TarArchiveEntry file = entry(name, TarConstants.LF_NORMAL, mode, user, group, modified);
		file.setSize(size);
		return file;
	}

	/** Describes a folder, as {@link #file} does a file. */
	public static TarArchiveEntry folder(String name, long mode, long user, long group, long modified) {
		return entry(name, TarConstants.LF_DIR, mode, user, group, modified);
	}

	/** Describes another name of a file. A daemon sets its owner, mode and time again. */
	public static TarArchiveEntry hardLink(String name, String target, TarArchiveEntry file) {
		TarArchiveEntry link = entry(name, TarConstants.LF_LINK, file.getMode(), file.getLongUserId(),
				file.getLongGroupId(), modified(file));
		link.setLinkName(target);
		return link;
	}

	static TarArchiveEntry describe(String name, Snapshot.Entry file, long modified) {
		TarArchiveEntry entry = entry(name, switch (file.type()) {
			case FILE -> TarConstants.LF_NORMAL;
			case FOLDER -> TarConstants.LF_DIR;
			case LINK -> TarConstants.LF_SYMLINK;
		}, file.mode(), file.user(), file.group(), modified);
		entry.setSize(file.size());
		entry.setLinkName(entry.isSymbolicLink() ? file.content() : "");
		return entry;
	}

	private static TarArchiveEntry entry(String name, byte type, long mode, long user, long group, long modified) {
		TarArchiveEntry entry = new TarArchiveEntry(name, type, true);
		entry.setMode((int) mode);
		entry.setUserId(user);
		entry.setGroupId(group);
		entry.setModTime(FileTime.from(modified, TimeUnit.SECONDS));
		return entry;
	}

	/** Returns the time of the last change, in seconds since 1970. */
	public static long modified(TarArchiveEntry entry) {
		return entry.getLastModifiedTime().to(TimeUnit.SECONDS);
	}

	/** Returns the number of zeros between the content and the next header. */
	public static int padding(TarArchiveEntry entry) {
		return Math.floorMod(-entry.getSize(), BLOCK);
	}

	/**
	 * Writes the blocks before the content. The time grows with the square of the length
	 * of the name, so pass only paths that a file system has accepted.
	 */
	public static byte[] of(TarArchiveEntry entry) {
		ByteArrayOutputStream headers = new ByteArrayOutputStream();
		// stays open, because closing it demands the content
		TarArchiveOutputStream tar = new TarArchiveOutputStream(headers, StandardCharsets.UTF_8.name());
		tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
		tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
		tar.setAddPaxHeadersForNonAsciiNames(true);
		try {
			tar.putArchiveEntry(entry);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return headers.toByteArray();
	}

	/**
	 * Writes an archive with only one file.
	 * @param content exactly as many bytes as the entry says
	 */
	public static InputStream archive(TarArchiveEntry file, InputStream content) {
		return new SequenceInputStream(Collections.enumeration(List.of(new ByteArrayInputStream(of(file)), content,
				new ByteArrayInputStream(new byte[padding(file) + END]))));
	}

	/**
	 * Reads one block, without the extended headers before it.
	 * @throws IOException if the block is no header
	 */
	public static TarArchiveEntry parse(byte[] block) throws IOException {
		return new TarArchiveEntry(block, NAMES);
	}

	/** Writes one block. The name must fit into it. */
	public static byte[] format(TarArchiveEntry entry) throws IOException {
		byte[] block = new byte[BLOCK];
		entry.writeEntryHeader(block, NAMES, true);
		return block;
	}

}
