package com.deblox.dockermod.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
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
	 * The format of an archive with the blobs of snapshots, without which an older node
	 * would start the project.
	 */
	public static final int WITH_SNAPSHOTS = 2;

	/**
	 * The format of an archive with dumps, in place of which an older node would start an
	 * empty database. It can have snapshots, too.
	 */
	public static final int WITH_DUMPS = 3;

	/**
	 * The format of an archive with a database's settings, which an older node would
	 * drop, or with files over which it would load a dump without a word.
	 */
	public static final int WITH_FILES_BESIDE_DUMPS = 4;

	/** The field of a manifest that describes the dumps. */
	public static final String DUMPS = "dumps";

	/**
	 * The field of the manifest that says which services ran with other settings than the
	 * compose files have.
	 */
	public static final String DRIFT = "drift";

	/**
	 * The field of the manifest with the named volumes that a project mounts, and does
	 * not create.
	 */
	public static final String EXTERNAL = "externalVolumes";

	/**
	 * The field of the manifest with the fixed ports of the host that made its first
	 * part, as in {@code 80/tcp}.
	 */
	public static final String PORTS = "ports";

	/**
	 * The header of a client that reports whether it has stored an archive. A node that
	 * does not know a header ignores it, unlike a parameter.
	 */
	public static final String CONFIRMS = "X-DockerMod-Confirms";

	/** The name of the last file of a backup. */
	public static final String MANIFEST = "manifest.json";

	/** The field of a manifest whose host has left out no file on its own. */
	public static final String ALL_FILES = "allFiles";

	/** In place of a service, leaves all out of a copy that cannot run in isolation. */
	public static final String SKIP_AS_NEEDED = "*";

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
	 * Whether the manifest of an archive, or of a host's part, is from the one released
	 * version that left files out by their names. That is the first with "complete".
	 */
	public static boolean mayLackFiles(JsonNode manifest) {
		return manifest.has("complete") && !manifest.has(ALL_FILES) && !manifest.has(BackupChecksums.FIELD)
				&& !manifest.path("folders").isEmpty();
	}

	/**
	 * Whether a clean value of {@code --leave} names a volume of a manifest, or overlaps
	 * with one of its folders.
	 */
	public static boolean matches(JsonNode manifest, String left) {
		return manifest.path("volumes")
			.valueStream()
			.anyMatch((volume) -> volume.path("Name").asString("").equals(left))
				|| manifest.path("folders")
					.valueStream()
					.map((folder) -> folder.asString(""))
					.anyMatch((path) -> left.startsWith("/")
							&& (UnixPaths.isIn(path, List.of(left)) || UnixPaths.isIn(left, List.of(path))));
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
		while (header >= 0 && !text.startsWith(MANIFEST + "\0", header)) {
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
				&& text.substring(extended, extended + NAME).contains("/" + MANIFEST + "\0")) ? extended : header;
	}

	public static boolean hasKnownFormat(JsonNode manifest) {
		return List.of(1, WITH_SNAPSHOTS, WITH_DUMPS, WITH_FILES_BESIDE_DUMPS)
			.contains(manifest.path("format").asInt(0));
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
