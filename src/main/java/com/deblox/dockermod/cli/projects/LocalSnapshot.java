package com.deblox.dockermod.cli.projects;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the {@link Snapshot} of a {@link LocalTree}. It keeps no content, and reads a
 * chunk again if a node lacks it.
 */
final class LocalSnapshot {

	/**
	 * A file of this size has chunks of its own, so it travels once, whatever its name
	 * and its neighbours are.
	 */
	private static final int LARGE = 256 * 1024;

	/**
	 * A chunk ends after one of this many files. Their names choose it, so a change does
	 * not shift the later chunks.
	 */
	private static final int FILES_IN_CHUNK = 32;

	private final Map<String, List<Piece>> pieces = new LinkedHashMap<>();

	private final List<Snapshot.Chunk> chunks = new ArrayList<>();

	private final MessageDigest digest = Sha256.newDigest();

	private final List<Piece> open = new ArrayList<>();

	private int filled;

	private final byte[] index;

	/** Reads all files. The message of a failure names the file, and the remedy. */
	LocalSnapshot(LocalTree tree) throws IOException {
		List<Snapshot.Entry> entries = new ArrayList<>();
		for (LocalTree.Item item : tree.items()) {
			Snapshot.Entry entry = item.entry();
			try {
				entries
					.add((entry.type() != Snapshot.Type.FILE) ? entry : new Snapshot.Entry(entry.name(), entry.type(),
							entry.mode(), entry.user(), entry.group(), entry.size(), add(item.path(), entry)));
			}
			catch (IOException ex) {
				throw new IOException(LocalTree.unreadable(item.path(), ex), ex);
			}
		}
		cutIf(true);
		try {
			this.index = JsonMapper.shared().writeValueAsBytes(new Snapshot(entries, this.chunks));
		}
		catch (IllegalArgumentException ex) {
			throw new IOException("it has a path of more than 2000 characters: shorten that", ex);
		}
	}

	private String add(Path file, Snapshot.Entry entry) throws IOException {
		MessageDigest own = Sha256.newDigest();
		cutIf(entry.size() >= LARGE);
		for (long position = 0; position < entry.size();) {
			Piece piece = new Piece(file, position,
					(int) Math.min(entry.size() - position, Snapshot.LARGEST_CHUNK - this.filled));
			byte[] bytes = piece.read();
			own.update(bytes);
			this.digest.update(bytes);
			this.open.add(piece);
			this.filled += piece.size();
			position += piece.size();
			cutIf(this.filled == Snapshot.LARGEST_CHUNK);
		}
		CRC32C name = new CRC32C();
		name.update(entry.name().getBytes(StandardCharsets.UTF_8));
		cutIf(entry.size() >= LARGE || name.getValue() % FILES_IN_CHUNK == 0);
		return HexFormat.of().formatHex(own.digest());
	}

	private void cutIf(boolean isDue) {
		if (isDue && this.filled > 0) {
			String id = HexFormat.of().formatHex(this.digest.digest());
			this.chunks.add(new Snapshot.Chunk(id, this.filled));
			this.pieces.put(id, List.copyOf(this.open));
			this.open.clear();
			this.filled = 0;
		}
	}

	String id() {
		return Sha256.hex(this.index);
	}

	Set<String> chunks() {
		return this.pieces.keySet();
	}

	/**
	 * Returns a chunk or the index, or {@code null} if a file has gone or shrunk. The
	 * node notices any other change.
	 */
	byte @Nullable [] read(String id) {
		ByteArrayOutputStream blob = new ByteArrayOutputStream();
		try {
			for (Piece piece : this.pieces.getOrDefault(id, List.of())) {
				blob.writeBytes(piece.read());
			}
			return (blob.size() > 0) ? blob.toByteArray() : this.index;
		}
		catch (IOException ex) {
			return null;
		}
	}

	/** A part of a file. */
	private record Piece(Path file, long position, int size) {

		byte[] read() throws IOException {
			try (FileChannel channel = FileChannel.open(this.file)) {
				byte[] bytes = new byte[this.size];
				if (Channels.newInputStream(channel.position(this.position))
					.readNBytes(bytes, 0, this.size) < this.size) {
					throw new IOException("It has just changed");
				}
				return bytes;
			}
		}

	}

}
