package com.deblox.dockermod.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads some files of a backup with their headers, byte for byte, and compares the whole
 * backup with its checksums. For one reader.
 */
final class BackupFiles {

	private final CheckedBackup archive;

	private final Choice choice;

	private final TarScanner scanner = new TarScanner();

	/** The headers of a file wait here, because only the last one tells its name. */
	private final ByteArrayOutputStream headers = new ByteArrayOutputStream();

	private boolean isTaken;

	private boolean isAtManifest;

	BackupFiles(InputStream archive, Choice choice) {
		this.archive = new CheckedBackup(archive);
		this.choice = choice;
	}

	/** Returns the next bytes, which can be none, or {@code null} at the end. */
	byte @Nullable [] next() throws IOException {
		byte[] piece = this.archive.readNBytes(BackupTrailer.PIECE);
		ByteArrayOutputStream taken = new ByteArrayOutputStream(piece.length);
		for (int at = 0; at < piece.length && !this.isAtManifest;) {
			boolean isContent = this.scanner.isInContent();
			int length = this.scanner.take(piece, at, piece.length - at, (name, checksum, content) -> {
			});
			if (!isContent) {
				this.headers.write(piece, at, length);
				if (this.scanner.isInContent() || this.scanner.isBetweenFiles()) {
					decide(taken);
				}
			}
			else if (this.isTaken) {
				taken.write(piece, at, length);
			}
			at += length;
		}
		return (piece.length > 0) ? taken.toByteArray() : null;
	}

	private void decide(ByteArrayOutputStream taken) throws IOException {
		String name = decode(this.scanner.name());
		this.isAtManifest = name.equals(BackupManifest.FILE);
		this.isTaken = !this.isAtManifest && !name.startsWith(BackupChecksums.FOLDER)
				&& this.choice.takes(name, decode(this.scanner.hardLink()));
		if (this.isTaken) {
			this.headers.writeTo(taken);
		}
		this.headers.reset();
	}

	private static String decode(String name) {
		return new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
	}

	/** Call it after the last bytes. */
	BackupManifest manifest() throws IOException {
		ObjectNode json = this.archive.readManifest();
		if (json == null || !new BackupManifest(json).hasKnownFormat()) {
			throw new IOException(
					"The archive does not end with a manifest that this version knows: choose another backup, or upgrade DockerMod");
		}
		return new BackupManifest(json);
	}

	/** Chooses among the files, of which the checksums and the manifest are none. */
	interface Choice {

		boolean takes(String name, String hardLink);

	}

}
