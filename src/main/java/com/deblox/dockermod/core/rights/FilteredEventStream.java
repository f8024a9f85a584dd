package com.deblox.dockermod.core.rights;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.docker.EventLines;
import org.jspecify.annotations.Nullable;

/**
 * A daemon's stream of events, of which the reader gets only some. For one thread at a
 * time.
 */
final class FilteredEventStream extends ProducedStream {

	/** A person can have many streams, and each of them parses each event of the host. */
	private static final int LONGEST = 128 * 1024;

	private final InputStream in;

	private final EventLines lines;

	private final UnaryOperator<byte @Nullable []> select;

	/**
	 * Filters a daemon's stream.
	 * @param select returns a line as the reader gets it, or {@code null} to leave it out
	 */
	FilteredEventStream(InputStream in, UnaryOperator<byte @Nullable []> select) {
		this.in = in;
		this.lines = new EventLines(in, LONGEST);
		this.select = select;
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		for (byte[] line = this.lines.next(); line != null; line = this.lines.next()) {
			byte[] selected = this.select.apply(line);
			if (selected != null) {
				return selected;
			}
		}
		return null;
	}

	@Override
	public void close() throws IOException {
		this.in.close();
	}

}
