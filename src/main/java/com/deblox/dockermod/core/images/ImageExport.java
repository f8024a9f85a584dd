package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.client.ImageDetails;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads single layers of one image, which {@code docker save} cannot do. A push sends
 * only the blobs that a registry lacks, but names them only at its end. So a first push
 * brings the manifests, and further ones the blobs that a target needs. For one thread at
 * a time.
 */
final class ImageExport {

	/** The classic store can know a layer under several digests, and offers each. */
	private static final int MOST_PUSHES = 6;

	private static final int MOST_MANIFESTS = 100;

	private static final String DIGEST = "digest";

	private final ImageDetails image;

	private final PushedBlobs blobs;

	/** The digest of the index or the manifest of the last push. */
	private String root = "";

	ImageExport(ImageDetails image, PushedBlobs blobs) {
		this.image = image;
		this.blobs = blobs;
		// in the classic store, the id is the digest of the configuration
		blobs.want(List.of(image.id()));
	}

	/**
	 * Returns an archive for {@code docker load}.
	 * @param present the layers that the target has, as the digits of their uncompressed
	 * digests
	 * @param save lets the daemon save the whole image
	 */
	InputStream archive(Set<String> present, ImagePush push, Supplier<InputStream> save) throws IOException {
		for (int pushes = 0; pushes < MOST_PUSHES; pushes++) {
			InputStream archive = this.root.isEmpty() ? null : assemble(present, save);
			if (archive != null) {
				return archive;
			}
			this.root = push.run();
		}
		throw new IOException("the daemon does not push all layers");
	}

	/** Returns {@code null} if it needs another push. */
	private @Nullable InputStream assemble(Set<String> present, Supplier<InputStream> save) throws IOException {
		Map<String, JsonNode> manifests = new LinkedHashMap<>();
		collect(this.root, manifests);
		List<JsonNode> platforms = manifests.values().stream().filter((one) -> one.has("config")).toList();
		Set<String> needed = new LinkedHashSet<>(manifests.keySet());
		platforms.forEach((one) -> needed.add(configOf(one)));
		if (!this.blobs.want(needed)) {
			return null;
		}
		JsonNode own = findOwn(platforms);
		List<String> layers = layersOf(own);
		List<String> omitted = IntStream.range(0, layers.size())
			.filter((i) -> present.contains(PushedBlobs.digits(this.image.layers().path(i).asString(""))))
			.mapToObj(layers::get)
			.toList();
		if (this.image.hasDescriptor() && !this.root.equals(this.image.id())) {
			// the daemon pushes no index of which it lacks a platform, and the copy needs
			// it for its id
			return new ImageArchive(save.get(), omitted.stream().map(PushedBlobs::digits).collect(Collectors.toSet()));
		}
		platforms.forEach((one) -> needed.addAll(layersOf(one)));
		omitted.forEach(needed::remove);
		return this.blobs.want(needed) ? this.blobs.archive(needed, describe(own)) : null;
	}

	private void collect(String digest, Map<String, JsonNode> manifests) throws IOException {
		JsonNode manifest = this.blobs.read(digest);
		if (manifests.size() == MOST_MANIFESTS) {
			throw new IOException("it has too many manifests");
		}
		if (manifests.put(digest, manifest) == null) {
			for (JsonNode child : manifest.path("manifests")) {
				collect(child.path(DIGEST).asString(""), manifests);
			}
		}
	}

	/**
	 * Finds the platform that the daemon shows, beside attestations and other platforms.
	 */
	private JsonNode findOwn(List<JsonNode> platforms) throws IOException {
		for (JsonNode manifest : platforms) {
			JsonNode config = this.blobs.read(configOf(manifest));
			if (config.at("/rootfs/diff_ids").equals(this.image.layers())
					&& config.path("architecture").equals(this.image.json().path("Architecture"))) {
				return manifest;
			}
		}
		throw new IOException("no manifest has its layers");
	}

	/**
	 * The classic store reads {@code manifest.json}, and containerd the other two files.
	 */
	private Map<String, Object> describe(JsonNode manifest) {
		Map<String, Object> files = new HashMap<>();
		files.put("manifest.json", List.of(Map.of("Config", PushedBlobs.nameInArchive(configOf(manifest)), "Layers",
				layersOf(manifest).stream().map(PushedBlobs::nameInArchive).toList())));
		if (this.image.json().get("Descriptor") instanceof ObjectNode descriptor) {
			files.put("oci-layout", Map.of("imageLayoutVersion", "1.0.0"));
			// an annotation would give the copy a name before it is checked
			files.put("index.json", Map.of("schemaVersion", 2, "manifests",
					List.of(descriptor.deepCopy().retain("mediaType", DIGEST, "size"))));
		}
		return files;
	}

	private static String configOf(JsonNode manifest) {
		return manifest.path("config").path(DIGEST).asString("");
	}

	private static List<String> layersOf(JsonNode manifest) {
		return manifest.path("layers").valueStream().map((layer) -> layer.path(DIGEST).asString("")).toList();
	}

}
