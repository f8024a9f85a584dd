package com.deblox.dockermod.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the last bytes of a backup, which tell how it ended. A complete one ends with its
 * manifest and two empty blocks. HTTP alone cannot tell, since a proxy can end a broken
 * stream as if it were complete. A node that fails in the middle ends the stream with a
 * {@linkplain #note line of text}. For one stream.
 * <p>
 * It searches from the end, without Commons Compress. That reads only from the start, and
 * refuses the sparse files of 2 GiB and more that a volume can have.
 */
public final class BackupTrailer {

	/**
	 * The header of a client that reports whether it has stored an archive. A node that
	 * does not know a header ignores it, unlike a parameter.
	 */
	public static final String CONFIRMS = "X-DockerMod-Confirms";

	/**
	 * The header of a client that shows the manifest's problems. Any other gets them
	 * among the errors.
	 */
	public static final String SHOWS_PROBLEMS = "X-DockerMod-Shows-Problems";

	/** In place of a service, leaves all out of a copy that cannot run in isolation. */
	public static final String SKIP_AS_NEEDED = "*";

	/**
	 * In place of a service whose data a restore replaces: it writes only the data that
	 * no host has.
	 */
	public static final String NO_SERVICE = "(none)";

	/** Begins the warning of a restore that names these services. */
	public static final String NOT_TRIED = "Not tried: ";

	/** The size of a block of a tar archive. */
	public static final int BLOCK = 512;

	/** The length of each piece of the stream but the last one. */
	static final int PIECE = 128 * BLOCK;

	/** Enough for the largest manifest. */
	private static final int PIECES = 16;

	private static final String NOTE = "\nDockerMod: ";

	private static final int TYPE = 156;

	private static final int NAME = 100;

	private final Deque<byte[]> pieces = new ArrayDeque<>();

	private byte[] older = {};

	private boolean isOver;

	private boolean isBroken;

	/**
	 * Returns the line that is appended to an archive, complete or not, after an error.
	 */
	public static byte[] note(String error) {
		return (NOTE + DockerFormat.oneLine(error) + "\n").getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Reads the next piece.
	 * @return the bytes, which are empty at the end and after a failure
	 */
	public byte[] readFrom(InputStream archive) {
		byte[] piece = new byte[PIECE];
		int length = 0;
		try {
			while (!this.isOver && length < PIECE) {
				int read = archive.read(piece, length, PIECE - length);
				this.isOver = read < 0;
				length += Math.max(read, 0);
			}
		}
		catch (IOException | EngineException ex) {
			// the bytes read so far may contain the error message
			this.isOver = true;
			this.isBroken = true;
		}
		if (length == 0) {
			return new byte[0];
		}
		add((length < PIECE) ? Arrays.copyOf(piece, length) : piece);
		return this.pieces.getLast();
	}

	void add(byte[] piece) {
		if (this.pieces.size() == PIECES) {
			this.older = this.pieces.remove();
		}
		this.pieces.add(piece);
	}

	/**
	 * Takes the piece that the last read pushed out of the buffer. It can be empty.
	 */
	public byte[] takeOlder() {
		byte[] older = this.older;
		this.older = new byte[0];
		return older;
	}

	/** Parses the end of the stream. Call it after the last piece. */
	public Parts parts() {
		ByteArrayOutputStream all = new ByteArrayOutputStream();
		this.pieces.forEach(all::writeBytes);
		byte[] bytes = all.toByteArray();
		String text = new String(bytes, StandardCharsets.ISO_8859_1);
		int end = text.lastIndexOf(NOTE);
		String note = null;
		if (end >= 0 && text.indexOf('\n', end + 1) == text.length() - 1 && text.indexOf(0, end) < 0) {
			note = new String(bytes, end + NOTE.length(), bytes.length - end - NOTE.length(), StandardCharsets.UTF_8)
				.strip();
			text = text.substring(0, end);
		}
		// a volume can contain an archive with a manifest of its own, so the last one
		// counts
		int header = (text.length() / BLOCK - 1) * BLOCK;
		while (header >= 0 && !text.startsWith(BackupManifest.FILE + "\0", header)) {
			header -= BLOCK;
		}
		ObjectNode manifest = (!this.isBroken && header >= 0 && text.length() % BLOCK == 0)
				? manifest(text.substring(header + BLOCK)) : null;
		return new Parts(Arrays.copyOf(bytes, (manifest != null) ? beginOfEntry(text, header) : 0), manifest, note);
	}

	private static @Nullable ObjectNode manifest(String rest) {
		int length = rest.indexOf(0);
		if (length < 0 || rest.length() - length < 2 * BLOCK
				|| !rest.substring(length).chars().allMatch((c) -> c == 0)) {
			return null;
		}
		try {
			return (JsonMapper.shared()
				.readTree(rest.substring(0, length).getBytes(StandardCharsets.ISO_8859_1)) instanceof ObjectNode json)
						? json : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	/** An extended header of one block can stand before the header. */
	private static int beginOfEntry(String text, int header) {
		int extended = header - 2 * BLOCK;
		return (extended >= 0 && text.charAt(extended + TYPE) == 'x'
				&& text.substring(extended, extended + NAME).contains("/" + BackupManifest.FILE + "\0")) ? extended
						: header;
	}

	/**
	 * The end of a stream.
	 *
	 * @param data the bytes before the manifest
	 * @param manifest the manifest, or {@code null} if the archive is incomplete
	 * @param note the error at the end, or {@code null}
	 */
	public record Parts(@SuppressWarnings("ArrayRecordComponent") byte[] data, @Nullable ObjectNode manifest,
			@Nullable String note) {
	}

}
