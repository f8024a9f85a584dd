package com.deblox.dockermod.base.bytes;

import java.io.IOException;
import java.io.InputStream;

/**
 * A stream whose subclass implements only the method that reads into an array.
 */
public abstract class BulkStream extends InputStream {

	@Override
	public final int read() throws IOException {
		byte[] one = new byte[1];
		return (read(one, 0, 1) < 0) ? -1 : one[0] & 0xff;
	}

	@Override
	public abstract int read(byte[] bytes, int offset, int length) throws IOException;

	/** Passes on another stream. A subclass sees each byte, also a skipped one. */
	public abstract static class Filter extends BulkStream {

		private final InputStream source;

		protected Filter(InputStream source) {
			this.source = source;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			return this.source.read(bytes, offset, length);
		}

		@Override
		public int available() throws IOException {
			return this.source.available();
		}

		@Override
		public void close() throws IOException {
			this.source.close();
		}

	}

}
