package com.deblox.dockermod.base.bytes;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * A stream whose bytes a subclass produces in pieces, when the reader needs them. For one
 * reader.
 */
public abstract class ProducedStream extends BulkStream {

	private byte[] current = {};

	private int at;

	/**
	 * Produces the next piece. Can block.
	 * @return the bytes, or {@code null} at the end
	 * @throws IOException if there is no more because of a failure
	 */
	protected abstract byte @Nullable [] next() throws IOException;

	@Override
	public final int read(byte[] bytes, int offset, int length) throws IOException {
		// readNBytes reads nothing when its buffer is full, and must not wait for that
		while (length > 0 && this.at == this.current.length) {
			byte[] next = next();
			if (next == null) {
				return -1;
			}
			this.current = next;
			this.at = 0;
		}
		int read = Math.min(length, this.current.length - this.at);
		System.arraycopy(this.current, this.at, bytes, offset, read);
		this.at += read;
		return read;
	}

}
