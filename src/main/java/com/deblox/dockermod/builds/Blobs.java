package com.deblox.dockermod.builds;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import com.deblox.dockermod.engine.ProducedStream;
import com.deblox.dockermod.grpc.Call;
import com.deblox.dockermod.grpc.Http2Connection;
import com.deblox.dockermod.grpc.Proto;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the manifests, configurations and layers of a builder's images, by their digests.
 *
 * @param builder the connection to the builder
 * @param mirror has the layers of base images that the builder has not needed yet
 */
record Blobs(Http2Connection builder, Mirror mirror) {

	private static final String READ = "/containerd.services.content.v1.Content/Read";

	private static final int LARGEST_JSON = 4 * 1024 * 1024;

	/** Reads a manifest or a configuration. */
	byte[] read(JsonNode descriptor) throws IOException {
		try (InputStream in = open(descriptor)) {
			byte[] bytes = in.readNBytes(LARGEST_JSON + 1);
			if (bytes.length > LARGEST_JSON) {
				throw new IOException("its description is larger than " + LARGEST_JSON + " bytes");
			}
			return bytes;
		}
	}

	/**
	 * Opens a blob. The stream fails unless it has exactly the size in the descriptor.
	 */
	InputStream open(JsonNode descriptor) throws IOException {
		String digest = digestOf(descriptor);
		Call call = Call.open(this.builder, READ, Map.of());
		call.write(new Proto().add(1, digest), true);
		Proto first = call.read();
		if (first == null && call.failure() != null) {
			call.close();
			Path file = this.mirror.find(digest);
			if (file == null || Files.size(file) != descriptor.path("size").asLong(0)) {
				throw new IOException("the builder lacks " + digest + ": " + call.failure());
			}
			return Files.newInputStream(file);
		}
		return new Content(call, first, descriptor.path("size").asLong(0));
	}

	/** A digest becomes the name of a file in an archive. */
	static String digestOf(JsonNode descriptor) throws IOException {
		String digest = descriptor.path("digest").asString("");
		if (!digest.matches("sha256:[0-9a-f]{64}")) {
			throw new IOException("the builder has named no digest");
		}
		return digest;
	}

	private static final class Content extends ProducedStream {

		private final Call call;

		private @Nullable Proto first;

		private long left;

		Content(Call call, @Nullable Proto first, long size) {
			this.call = call;
			this.first = first;
			this.left = size;
		}

		@Override
		protected byte @Nullable [] next() throws IOException {
			Proto message = (this.first != null) ? this.first : this.call.read();
			this.first = null;
			byte[] data = (message != null) ? message.bytes(2) : null;
			this.left -= (data != null) ? data.length : 0;
			// other bytes would shift the headers of the archive
			if (this.left < 0 || (data == null && this.left > 0)) {
				throw new IOException("a layer has another size than the builder has said");
			}
			return data;
		}

		@Override
		public void close() {
			this.call.close();
		}

	}

}
