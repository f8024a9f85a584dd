package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.features.builds.grpc.GrpcCall;
import com.deblox.dockermod.features.builds.grpc.Http2Connection;
import com.deblox.dockermod.features.builds.grpc.ProtoMessage;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the manifests, configurations and layers of a builder's images, by their digests.
 *
 * @param mirror has the layers of base images that the builder has not needed yet
 */
record BlobReader(Http2Connection builder, RegistryMirror mirror) {

	private static final String READ = "/containerd.services.content.v1.Content/Read";

	private static final int LARGEST_MANIFEST = 128 * 1024;

	/** Rejects duplicate fields: a daemon could read the other value. */
	private static final JsonMapper STRICT = JsonMapper
		.builder(JsonFactory.builder()
			.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
			.streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(50_000).build())
			.build())
		.build();

	static JsonNode parse(byte[] json) {
		return STRICT.readTree(json);
	}

	/** Reads a manifest or an index. */
	JsonNode readManifest(JsonNode descriptor) throws IOException {
		return parse(read(descriptor, LARGEST_MANIFEST));
	}

	byte[] read(JsonNode descriptor, int limit) throws IOException {
		try (InputStream in = open(descriptor)) {
			byte[] bytes = in.readNBytes(limit + 1);
			if (bytes.length > limit) {
				throw new IOException("its description is larger than " + limit + " bytes");
			}
			return bytes;
		}
	}

	/**
	 * Opens a blob. The stream fails unless the blob has the size and the digest of the
	 * descriptor.
	 */
	InputStream open(JsonNode descriptor) throws IOException {
		String digest = digestOf(descriptor);
		long size = descriptor.path("size").asLong(0);
		if (size <= 0) {
			throw new IOException("the builder has named no size");
		}
		GrpcCall call = GrpcCall.open(this.builder, READ, Map.of());
		ProtoMessage first;
		try {
			call.write(new ProtoMessage().add(1, digest), true);
			first = call.read();
		}
		catch (IOException ex) {
			call.close();
			throw ex;
		}
		if (first == null && call.failure() != null) {
			call.close();
			Path file = this.mirror.find(digest);
			if (file == null || Files.size(file) != size) {
				throw new IOException("the builder lacks " + digest + ": " + call.failure());
			}
			return Files.newInputStream(file);
		}
		return new Content(call, first, size, digest);
	}

	/** Validates the digest, because it becomes a file name in an archive. */
	static String digestOf(JsonNode descriptor) throws IOException {
		String digest = descriptor.path("digest").asString("");
		if (!digest.matches("sha256:[0-9a-f]{64}")) {
			throw new IOException("the builder has named no digest");
		}
		return digest;
	}

	private static final class Content extends ProducedStream {

		private final GrpcCall call;

		private @Nullable ProtoMessage first;

		private final String digest;

		private final MessageDigest sha = Sha256.newDigest();

		private long left;

		Content(GrpcCall call, @Nullable ProtoMessage first, long size, String digest) {
			this.digest = digest;
			this.call = call;
			this.first = first;
			this.left = size;
		}

		@Override
		protected byte @Nullable [] next() throws IOException {
			ProtoMessage message = (this.first != null) ? this.first : this.call.read();
			this.first = null;
			byte[] data = (message != null) ? message.bytes(2) : null;
			this.left -= (data != null) ? data.length : 0;
			// a wrong size would shift the headers of the archive
			if (this.left < 0 || (data == null && this.left > 0)) {
				throw new IOException("a layer has another size than the builder has said");
			}
			if (data != null && data.length > 0) {
				this.sha.update(data);
				// before the last bytes, so that the daemon never has the whole file
				if (this.left == 0 && !SavedImage.digestOf(this.sha).equals(this.digest)) {
					throw new IOException("a layer has another digest than the builder has said");
				}
			}
			return data;
		}

		@Override
		public void close() {
			this.call.close();
		}

	}

}
