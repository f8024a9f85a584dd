package com.deblox.dockermod.core.routing;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.BiConsumer;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON array whose items are written when the reader needs them. For one reader.
 *
 * @param <T> the type of the items
 */
public final class JsonArrayStream<T> extends ProducedStream {

	private static final int PIECE = 30 * 1024;

	private final List<T> items;

	private final BiConsumer<T, ByteArrayOutputStream> writer;

	private int written;

	private boolean isEnded;

	public JsonArrayStream(List<T> items, BiConsumer<T, ByteArrayOutputStream> writer) {
		this.items = items;
		this.writer = writer;
	}

	/** Writes the whole array at once, instead of reading it. */
	public void writeAll(ByteArrayOutputStream out) {
		write(out, Integer.MAX_VALUE);
	}

	@Override
	protected byte @Nullable [] next() {
		if (this.isEnded) {
			return null;
		}
		ByteArrayOutputStream piece = new ByteArrayOutputStream(PIECE + PIECE / 4);
		write(piece, PIECE);
		return piece.toByteArray();
	}

	private void write(ByteArrayOutputStream out, int enough) {
		if (this.written == 0) {
			out.write('[');
		}
		for (; this.written < this.items.size() && out.size() < enough; this.written++) {
			if (this.written > 0) {
				out.write(',');
			}
			this.writer.accept(this.items.get(this.written), out);
		}
		if (this.written == this.items.size()) {
			out.write(']');
			this.isEnded = true;
		}
	}

}
