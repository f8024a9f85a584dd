package com.deblox.dockermod.features.builds;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.docker.TarHeaders;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.InputStreamSource;

/**
 * An archive for {@code docker load}, which reads its layers only when their turn comes.
 * The node writes all names in it, so the builder cannot replace another image. It has an
 * OCI index for daemons with the containerd store, and Docker's manifest for the others.
 */
final class ImageTar extends ProducedStream {

	private static final int PIECE = 256 * 1024;

	private final Queue<Entry> entries = new ArrayDeque<>();

	private final Set<String> names = new HashSet<>();

	private @Nullable InputStream content;

	private int padding;

	private boolean isEnded;

	/** Adds a file that is in memory. */
	void add(String name, byte[] bytes) {
		add(name, bytes.length, () -> new ByteArrayInputStream(bytes));
	}

	/** Adds a file, unless the archive has one of this name. */
	void add(String name, long size, InputStreamSource content) {
		if (this.names.add(name)) {
			this.entries.add(new Entry(TarHeaders.file(name, size, 0b110_100_100, 0, 0, 0), content));
		}
	}

	/** Returns the name of a blob in the archive. */
	static String nameOf(String digest) {
		return "blobs/" + digest.replace(':', '/');
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.content != null) {
			byte[] piece = this.content.readNBytes(PIECE);
			if (piece.length > 0) {
				return piece;
			}
			close();
			return new byte[this.padding];
		}
		Entry entry = this.entries.poll();
		if (entry == null) {
			byte[] end = this.isEnded ? null : new byte[TarHeaders.END];
			this.isEnded = true;
			return end;
		}
		this.content = entry.content().getInputStream();
		this.padding = TarHeaders.padding(entry.header());
		return TarHeaders.of(entry.header());
	}

	@Override
	public void close() throws IOException {
		InputStream open = this.content;
		this.content = null;
		if (open != null) {
			open.close();
		}
	}

	private record Entry(TarArchiveEntry header, InputStreamSource content) {
	}

}
