package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

import com.deblox.dockermod.base.bytes.Sha256;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The image of one platform in a builder. A user may have compromised the builder, and a
 * daemon trusts a digest that it knows: it would give the user the layer of somebody
 * else. So the node rewrites the manifest, and checks each layer against the
 * configuration.
 *
 * @param platform the platform, or a missing node
 * @param config the configuration
 * @param contents the digests of the unpacked layers, from the configuration
 * @param layers the descriptors of the files of these layers
 */
@SuppressWarnings("ArrayRecordComponent")
record BuiltPlatform(JsonNode platform, byte[] config, List<String> contents, List<JsonNode> layers) {

	private static final int LARGEST_CONFIG = 1024 * 1024;

	private static final int MOST_LAYERS = 200;

	static BuiltPlatform read(JsonNode descriptor, BlobReader blobs) throws IOException {
		JsonNode manifest = blobs.readManifest(descriptor);
		byte[] config = blobs.read(manifest.path("config"), LARGEST_CONFIG);
		JsonNode parsed = BlobReader.parse(config);
		List<String> contents = parsed.path("rootfs")
			.path("diff_ids")
			.valueStream()
			.map((id) -> id.asString(""))
			.toList();
		// a daemon ignores the case of names, and could read other layers
		boolean isPlain = names(parsed, "rootfs") == 1 && names(parsed.path("rootfs"), "diff_ids") == 1;
		if (!isPlain || contents.size() != manifest.path("layers").size() || contents.size() > MOST_LAYERS) {
			throw new IOException("its configuration does not match its layers");
		}
		List<JsonNode> layers = new ArrayList<>();
		for (JsonNode layer : manifest.path("layers")) {
			String digest = BlobReader.digestOf(layer);
			layers.add(JsonNodeFactory.instance.objectNode()
				.put("mediaType", SavedImage.LAYER + (digest.equals(contents.get(layers.size())) ? "" : "+gzip"))
				.put("digest", digest)
				.put("size", Math.max(0, layer.path("size").asLong(0))));
		}
		return new BuiltPlatform(descriptor.path("platform"), config, contents, layers);
	}

	private static long names(JsonNode object, String name) {
		return object.propertyNames().stream().filter(name::equalsIgnoreCase).count();
	}

	/** Returns the digests of the files of its layers. */
	List<String> files() {
		return this.layers.stream().map((layer) -> layer.path("digest").asString()).toList();
	}

	byte[] manifest() {
		ObjectNode manifest = JsonNodeFactory.instance.objectNode()
			.put("schemaVersion", 2)
			.put("mediaType", SavedImage.MANIFEST);
		manifest.set("config", SavedImage.describe(SavedImage.CONFIG, this.config))
			.putArray("layers")
			.addAll(this.layers);
		return JsonMapper.shared().writeValueAsBytes(manifest);
	}

	/** Fails unless a layer has the content that the configuration names. */
	void check(int layer, BlobReader blobs) throws IOException {
		if (!files().get(layer).equals(this.contents.get(layer))) {
			MessageDigest sha = Sha256.newDigest();
			try (InputStream packed = blobs.open(this.layers.get(layer));
					InputStream in = new DigestInputStream(new GZIPInputStream(packed, 64 * 1024), sha)) {
				in.transferTo(OutputStream.nullOutputStream());
			}
			if (!SavedImage.digestOf(sha).equals(this.contents.get(layer))) {
				throw new IOException("a layer has another content than its configuration says");
			}
		}
	}

}
