package com.deblox.dockermod.base.docker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.EngineException;
import org.jspecify.annotations.Nullable;

/**
 * A tar archive that reads each file when its own reader gets there.
 */
public final class TarStream extends ProducedStream {

	private static final int PIECE = 64 * 1024;

	private final Iterator<Map.Entry<String, TreeFile>> files;

	private final long time;

	private TreeFile current = TreeFile.FOLDER;

	private long position;

	private boolean owesEnd = true;

	/** Takes the files by their paths in the archive, each after its folder. */
	public TarStream(Stream<Map.Entry<String, TreeFile>> files) {
		this(files, Instant.now().getEpochSecond());
	}

	private TarStream(Stream<Map.Entry<String, TreeFile>> files, long time) {
		this.files = files.iterator();
		this.time = time;
	}

	/**
	 * Returns an archive with a file for each blob.
	 * @param prefix stands before the id in each name
	 * @param reader returns {@code null} for a blob to leave out
	 */
	public static TarStream ofBlobs(String prefix, Collection<String> ids, Function<String, byte @Nullable []> reader) {
		return new TarStream(ids.stream().mapMulti((id, files) -> {
			byte[] blob = reader.apply(id);
			if (blob != null) {
				files.accept(Map.entry(prefix + id, TreeFile.of(blob, id)));
			}
		}), TarHeaders.FIXED_TIME);
	}

	/** Leaves out the empty blocks at the end, so that further files can follow. */
	public TarStream withoutEnd() {
		this.owesEnd = false;
		return this;
	}

	@Override
	public byte @Nullable [] next() throws IOException {
		ByteArrayOutputStream piece = new ByteArrayOutputStream();
		try {
			while (piece.size() < PIECE && (this.position < this.current.entry().size() || this.files.hasNext())) {
				advance(piece);
			}
		}
		catch (EngineException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
		if (piece.size() == 0 && this.owesEnd) {
			this.owesEnd = false;
			return new byte[TarHeaders.END];
		}
		return (piece.size() > 0) ? piece.toByteArray() : null;
	}

	private void advance(ByteArrayOutputStream piece) {
		long size = this.current.entry().size();
		if (this.position < size) {
			byte[] bytes = this.current.content().apply(this.position);
			this.position += bytes.length;
			piece.writeBytes(bytes);
			piece.writeBytes(new byte[(this.position < size) ? 0 : Math.floorMod(-size, TarHeaders.BLOCK)]);
		}
		else {
			Map.Entry<String, TreeFile> file = this.files.next();
			this.current = file.getValue();
			this.position = 0;
			piece.writeBytes(TarHeaders.of(TarHeaders.describe(file.getKey(), this.current.entry(), this.time)));
		}
	}

}
