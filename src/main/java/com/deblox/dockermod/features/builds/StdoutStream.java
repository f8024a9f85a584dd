package com.deblox.dockermod.features.builds;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.docker.ContainerOutput;
import com.deblox.dockermod.base.engine.EngineResponse;
import org.jspecify.annotations.Nullable;

/**
 * The stdout of a command in a builder.
 */
final class StdoutStream extends ProducedStream {

	private final ContainerOutput output;

	private final Consumer<byte[]> errors;

	/**
	 * Creates the stream.
	 * @param attached the answer to the attach
	 * @param errors gets stderr, while somebody reads this stream
	 */
	StdoutStream(EngineResponse attached, Consumer<byte[]> errors) {
		this.output = new ContainerOutput(attached.body(), false);
		this.errors = errors;
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		ByteArrayOutputStream piece = new ByteArrayOutputStream(0);
		boolean goesOn = this.output.next((stream, bytes, length, startsFrame) -> {
			if (stream == ContainerOutput.STDOUT) {
				piece.write(bytes, 0, length);
			}
			else {
				this.errors.accept(Arrays.copyOf(bytes, length));
			}
		});
		return goesOn ? piece.toByteArray() : null;
	}

}
