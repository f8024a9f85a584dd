package com.deblox.dockermod.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;

/**
 * Follows the bytes of a tar archive as they pass, and computes a checksum of each file
 * with its headers. Commons Compress hides those bytes, and refuses the sparse files of 2
 * GiB and more that a volume can have. For one stream.
 */
final class TarScanner {

	/** The most bytes of an extended header, which has a file's extended attributes. */
	private static final int LONGEST_HEADER = 16 * 1024 * 1024;

	private static final int SIZE_OFFSET = 124;

	private static final int LINK_OFFSET = 157;

	private static final byte[] EMPTY = new byte[TarHeaders.BLOCK];

	private final CRC32C checksum = new CRC32C();

	private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

	/** The name and the size from the extended headers of the next file. */
	private final Map<String, String> extended = new HashMap<>();

	private State state = State.HEADER;

	private long left = TarHeaders.BLOCK;

	private long size;

	private String name = "";

	private String hardLink = "";

	private boolean hasBegun;

	/**
	 * Takes bytes up to the end of a header or a file.
	 * @return their number
	 * @throws IOException if the archive is malformed
	 */
	int take(byte[] bytes, int offset, int length, Listener listener) throws IOException {
		if (this.state == State.END) {
			return length;
		}
		int taken = (int) Math.min(this.left, length);
		this.hasBegun = true;
		this.checksum.update(bytes, offset, taken);
		if (this.state != State.CONTENT || (this.size <= LONGEST_HEADER && listener.wantsContent(this.name))) {
			this.kept.write(bytes, offset, taken);
		}
		this.left -= taken;
		while (this.left == 0) {
			byte[] whole = this.kept.toByteArray();
			this.kept.reset();
			if (this.state == State.HEADER) {
				readHeader(whole);
			}
			else {
				end(Arrays.copyOf(whole, (int) Math.min(this.size, whole.length)), listener);
			}
		}
		return taken;
	}

	boolean isBetweenFiles() {
		return !this.hasBegun;
	}

	/** Whether the headers of a file have passed, and its content has not. */
	boolean isInContent() {
		return this.state == State.CONTENT;
	}

	/** Returns the name of the last file whose headers have passed. */
	String name() {
		return this.name;
	}

	/** Returns the file of which that one is a further name, or an empty string. */
	String hardLink() {
		return this.hardLink;
	}

	/** Whether the next bytes, of which there are so many, have a whole header. */
	boolean isAtHeader(int length) {
		return this.state == State.HEADER && this.left == TarHeaders.BLOCK && length >= TarHeaders.BLOCK;
	}

	/** Whether the next file is a sparse one, whose extended header had its name. */
	boolean isSparse() {
		return this.extended.containsKey("GNU.sparse.name");
	}

	private void readHeader(byte[] block) throws IOException {
		if (Arrays.equals(block, EMPTY)) {
			this.state = State.END;
			this.left = Long.MAX_VALUE;
			return;
		}
		boolean isExtension = block[TarConstants.LF_OFFSET] == TarConstants.LF_PAX_EXTENDED_HEADER_LC;
		try {
			this.size = (!isExtension && this.extended.containsKey("size")) ? Long.parseLong(this.extended.get("size"))
					: TarUtils.parseOctalOrBinary(block, SIZE_OFFSET, TarConstants.SIZELEN);
			if (!TarUtils.verifyCheckSum(block) || this.size < 0
					|| this.size > (isExtension ? LONGEST_HEADER : Long.MAX_VALUE / 2)) {
				throw malformed();
			}
		}
		catch (IllegalArgumentException ex) {
			throw malformed();
		}
		if (!isExtension) {
			this.name = this.extended.getOrDefault("GNU.sparse.name",
					this.extended.getOrDefault("path", nameAt(block, 0)));
			this.hardLink = (block[TarConstants.LF_OFFSET] != TarConstants.LF_LINK) ? ""
					: this.extended.getOrDefault("linkpath", nameAt(block, LINK_OFFSET));
		}
		this.state = isExtension ? State.EXTENSION : State.CONTENT;
		this.left = this.size + Math.floorMod(-this.size, TarHeaders.BLOCK);
	}

	private static String nameAt(byte[] header, int offset) {
		return new String(header, offset, TarConstants.NAMELEN, StandardCharsets.ISO_8859_1).split("\0", -1)[0];
	}

	private void end(byte[] content, Listener listener) throws IOException {
		if (this.state == State.EXTENSION) {
			readExtension(new String(content, StandardCharsets.ISO_8859_1));
		}
		else {
			listener.file(this.name, (int) this.checksum.getValue(), content);
			this.checksum.reset();
			this.extended.clear();
			this.hasBegun = false;
		}
		this.state = State.HEADER;
		this.left = TarHeaders.BLOCK;
	}

	/** Each record is its length, a blank, {@code key=value}, and a line break. */
	private void readExtension(String records) throws IOException {
		try {
			for (int at = 0; at < records.length();) {
				int blank = records.indexOf(' ', at);
				at += Integer.parseInt(records.substring(at, blank));
				String[] pair = records.substring(blank + 1, at - 1).split("=", 2);
				if (List.of("size", "path", "linkpath", "GNU.sparse.name").contains(pair[0])) {
					this.extended.put(pair[0], pair[1]);
				}
			}
		}
		catch (NumberFormatException | IndexOutOfBoundsException ex) {
			throw malformed();
		}
	}

	private IOException malformed() {
		return new IOException(this.name.isEmpty() ? "its first header is broken"
				: "the header after " + show(this.name) + " is broken");
	}

	/** Turns a name with a character for each byte into text for a message. */
	static String show(String name) {
		return DockerFormat.oneLine(new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
	}

	private enum State {

		HEADER, EXTENSION, CONTENT, END

	}

	/** Learns of the files. A name has a character for each of its bytes. */
	interface Listener {

		default boolean wantsContent(String name) {
			return false;
		}

		void file(String name, int checksum, byte[] content);

	}

}
