package com.deblox.dockermod.core.streams;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;

/**
 * Lines of JSON as the body of an HTTP response. For one thread.
 */
final class LinesBody extends ProducedStream {

	private final JsonLines lines;

	LinesBody(JsonLines lines) {
		this.lines = lines;
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		try {
			String lines = this.lines.next();
			return (lines != null) ? lines.getBytes(StandardCharsets.UTF_8) : null;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("Interrupted", ex);
		}
	}

	@Override
	public void close() {
		this.lines.close();
	}

}
