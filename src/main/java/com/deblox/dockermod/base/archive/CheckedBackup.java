package com.deblox.dockermod.base.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Passes a backup on, and compares it with its {@link BackupChecksums}. A damaged one
 * ends with an exception, so a restore that reads to the end creates nothing from it. An
 * archive without checksums passes as it is. It leaves its source open. For one reader.
 */
public final class CheckedBackup extends ProducedStream {

	private final InputStream archive;

	private final TarScanner scanner = new TarScanner();

	private final BackupChecksums found = new BackupChecksums();

	private final BackupTrailer end = new BackupTrailer();

	private final TarScanner.Listener listener = new TarScanner.Listener() {

		@Override
		public boolean wantsContent(String name) {
			return name.startsWith(BackupChecksums.FOLDER);
		}

		@Override
		public void file(String name, int checksum, byte[] content) {
			if (wantsContent(name)) {
				compare(content);
			}
			else if (!name.equals(BackupManifest.FILE)) {
				add(name, checksum);
			}
		}

	};

	private boolean hasLists;

	/** The first fault. It counts only if the archive turns out to have checksums. */
	private @Nullable String fault;

	private @Nullable ObjectNode manifest;

	private boolean isOver;

	private volatile @Nullable String damage;

	public CheckedBackup(InputStream archive) {
		this.archive = archive;
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		byte[] piece = this.isOver ? new byte[0] : this.archive.readNBytes(BackupTrailer.PIECE);
		if (piece.length > 0) {
			this.end.add(piece);
			scan(piece);
		}
		else if (!this.isOver) {
			this.isOver = true;
			finish();
		}
		if (this.fault != null && this.hasLists) {
			this.damage = "The archive is damaged, because " + this.fault
					+ ": use another copy of it, or rescue the other files with tar";
			throw new IOException(this.damage);
		}
		return this.isOver ? null : piece;
	}

	private void scan(byte[] piece) {
		try {
			for (int at = 0; at < piece.length && this.fault == null;) {
				at += this.scanner.take(piece, at, piece.length - at, this.listener);
			}
		}
		catch (IOException ex) {
			this.fault = ex.getMessage();
		}
	}

	private void add(String name, int checksum) {
		if (this.found.isFull()) {
			this.fault = "the checksums before " + TarScanner.show(name) + " are missing";
		}
		this.found.add(name, checksum);
	}

	private void compare(byte[] stored) {
		this.hasLists = true;
		byte[] computed = this.found.takeList();
		int at = Arrays.mismatch(stored, computed);
		if (at >= 0) {
			String records = new String((at < stored.length) ? stored : computed, StandardCharsets.ISO_8859_1);
			String entry = records.substring(records.lastIndexOf(0, at - 1) + 1).split("\0", 2)[0];
			this.fault = TarScanner.show(entry.substring(entry.indexOf(' ') + 1)) + " does not match its checksum";
		}
	}

	private void finish() {
		ObjectNode last = this.end.parts().manifest();
		this.manifest = last;
		this.hasLists |= last != null && last.has(BackupManifest.CHECKSUMS);
		if (this.fault == null && last == null) {
			this.fault = "it does not end with its manifest";
		}
		else if (this.fault == null && last != null
				&& !this.found.sum(last).toString().equals(last.path(BackupManifest.CHECKSUMS).toString())) {
			this.fault = "its files or its manifest do not match the manifest's checksum";
		}
	}

	/** Returns the message of the exception, if the archive itself was its cause. */
	public @Nullable String damage() {
		return this.damage;
	}

	/** Reads to the end, and returns the manifest if the archive ends with one. */
	public @Nullable ObjectNode readManifest() throws IOException {
		transferTo(OutputStream.nullOutputStream());
		return this.manifest;
	}

}
