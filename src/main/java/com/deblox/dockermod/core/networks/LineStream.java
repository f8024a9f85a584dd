package com.deblox.dockermod.core.networks;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

import com.deblox.dockermod.base.bytes.BulkStream;

/**
 * A stream of lines that change in place before they are read. It passes a line on as
 * soon as the line is complete. For one reader.
 */
final class LineStream extends BulkStream {

	/** A longer line passes unchanged. */
	private static final int LONGEST_LINE = 1024 * 1024;

	private final InputStream in;

	private final Change change;

	private byte[] buffer = new byte[4 * 1024];

	/** The index of the next byte for the reader. */
	private int at;

	/** The index after the last complete line. */
	private int complete;

	/** The index after the last byte from the daemon. */
	private int end;

	LineStream(InputStream in, Change change) {
		this.in = in;
		this.change = change;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		while (this.at == this.complete) {
			if (!fill()) {
				return -1;
			}
		}
		int read = Math.min(length, this.complete - this.at);
		System.arraycopy(this.buffer, this.at, bytes, offset, read);
		this.at += read;
		return read;
	}

	/** Reads some bytes, and returns whether the daemon's stream goes on. */
	private boolean fill() throws IOException {
		this.end -= this.at;
		System.arraycopy(this.buffer, this.at, this.buffer, 0, this.end);
		this.at = 0;
		this.complete = 0;
		if (this.end == this.buffer.length) {
			this.buffer = Arrays.copyOf(this.buffer, 2 * this.end);
		}
		int searched = this.end;
		int read = this.in.read(this.buffer, this.end, this.buffer.length - this.end);
		if (read < 0) {
			this.complete = this.end;
			return this.end > 0;
		}
		this.end += read;
		for (int i = this.end; i > searched && this.complete == 0; i--) {
			this.complete = (this.buffer[i - 1] == '\n') ? i : 0;
		}
		if (this.complete > 0) {
			this.change.apply(this.buffer, 0, this.complete);
		}
		else if (this.end > LONGEST_LINE) {
			this.complete = this.end;
		}
		return true;
	}

	@Override
	public int available() {
		return this.complete - this.at;
	}

	@Override
	public void close() throws IOException {
		this.in.close();
	}

	/** Changes the bytes between two indexes: complete lines. */
	@FunctionalInterface
	interface Change {

		void apply(byte[] bytes, int from, int to);

	}

}
