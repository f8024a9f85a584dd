package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies the images of one builder into the host's daemon: only the layers that the
 * user's earlier images lack. Thread-safe.
 */
final class BuiltImages {

	private static final Logger logger = LoggerFactory.getLogger(BuiltImages.class);

	private static final String MANIFESTS = "manifests";

	private static final int MOST_PLATFORMS = 12;

	private static final int REMEMBERED = 100;

	private static final int MOST_COMPARED = 3;

	private final BuildHost host;

	private final BlobReader blobs;

	/**
	 * A {@code buildx bake} can finish many builds at once, and each copy needs memory.
	 */
	private final Semaphore turns = new Semaphore(2, true);

	/** The files of the layers of each image that this builder has built, by its id. */
	private final Map<String, List<String>> loaded = new ConcurrentHashMap<>();

	BuiltImages(BuildHost host, BlobReader blobs) {
		this.host = host;
		this.blobs = blobs;
	}

	/**
	 * Loads an image.
	 * @param descriptor the manifest or the index that the builder has written
	 * @param names the full names of the image, at least one
	 * @param isPushed whether a registry has all its platforms
	 * @return its id
	 * @throws EngineException if the daemon has not got it
	 */
	String load(JsonNode descriptor, List<String> names, boolean isPushed) {
		// the builder ends a build that waits too long, and with it the copies
		this.turns.acquireUninterruptibly();
		try {
			List<BuiltPlatform> platforms = platforms(descriptor, isPushed);
			int present = (platforms.size() == 1) ? presentLayers(platforms.getFirst(), names) : 0;
			try {
				send(platforms, names, present);
			}
			catch (EngineException ex) {
				if (present == 0) {
					throw ex;
				}
				logger.debug("The daemon needs all layers of {}: {}", names, ex.getMessage());
				send(platforms, names, 0);
			}
			String id = announce(names.getFirst());
			if (this.loaded.size() >= REMEMBERED) {
				this.loaded.clear();
			}
			this.loaded.put(id, platforms.getFirst().files());
			return id;
		}
		catch (IOException | JacksonException | EngineException ex) {
			throw this.host
				.failure("The image is built, but " + this.host.self() + " could not store it: " + ex.getMessage());
		}
		finally {
			this.turns.release();
		}

	}

	/**
	 * Tags the image again, because a load event does not have the name, and a tag event
	 * does. From that event, the node knows that it may remove the image when a later
	 * build has taken its name.
	 * @return the id of the image
	 */
	private String announce(String name) {
		ImageReference reference = ImageReference.parse(name);
		this.host.client()
			.post(DockerPath.of("images", name, "tag").with("repo", reference.name()).with("tag", reference.tag()),
					null);
		return this.host.client().image(name).id();
	}

	/** Leaves out attestations, and the platforms that this host's store cannot keep. */
	private List<BuiltPlatform> platforms(JsonNode descriptor, boolean isPushed) throws IOException {
		JsonNode root = this.blobs.readManifest(descriptor);
		List<JsonNode> manifests = !root.has(MANIFESTS) ? List.of(descriptor)
				: root.path(MANIFESTS)
					.valueStream()
					.filter((manifest) -> !manifest.path("platform").path("os").asString("").equals("unknown"))
					.toList();
		if (manifests.size() > 1 && !hasContainerdStore()) {
			if (!isPushed) {
				throw new IOException("its Docker keeps one platform of an image. Build one, or add --push");
			}
			String own = this.host.client().architecture();
			manifests = List.of(manifests.stream()
				.filter((manifest) -> manifest.path("platform").path("architecture").asString("").equals(own))
				.findFirst()
				.orElse(manifests.getFirst()));
		}
		if (manifests.size() > MOST_PLATFORMS) {
			throw new IOException("it has " + manifests.size() + " platforms. Build at most " + MOST_PLATFORMS);
		}
		List<BuiltPlatform> platforms = new ArrayList<>();
		for (JsonNode manifest : manifests) {
			platforms.add(BuiltPlatform.read(manifest, this.blobs));
		}
		if (platforms.isEmpty()) {
			throw new IOException("it has no platform");
		}
		return platforms;
	}

	private boolean hasContainerdStore() {
		return this.host.client()
			.daemonSettings()
			.path("DriverStatus")
			.toString()
			.contains("io.containerd.snapshotter");
	}

	/**
	 * Counts the first layers of an image that the daemon has from an image that the user
	 * may read. The containerd store knows a layer by the digest of its file, which only
	 * this node remembers. The older stores know it by its content.
	 */
	private int presentLayers(BuiltPlatform image, List<String> names) {

		Map<String, List<String>> known = new HashMap<>(this.blobs.mirror().layers());
		known.putAll(this.loaded);
		Stream<String> related = known.entrySet()
			.stream()
			.filter((other) -> common(other.getValue(), image.files()) > 0)
			.sorted(Comparator.comparingInt((other) -> -common(other.getValue(), image.files())))
			.map(Map.Entry::getKey)
			.limit(MOST_COMPARED);
		return Stream.concat(related, names.stream().limit(MOST_COMPARED))
			.map((name) -> this.host.client().tryGet(DockerPath.of("images", name, "json")))
			.filter(Objects::nonNull)
			.map(ImageDetails::new)
			.mapToInt((other) -> other.json().has("Descriptor")
					? Math.min(common(known.getOrDefault(other.id(), List.of()), image.files()),
							common(DockerFormat.texts(other.layers()), image.contents()))
					: common(DockerFormat.texts(other.layers()), image.contents()))
			.max()
			.orElse(0);
	}

	/** Returns the length of the common prefix. */
	private static int common(List<String> one, List<String> other) {
		int different = Arrays.mismatch(one.toArray(), other.toArray());
		return (different < 0) ? one.size() : different;
	}

	private void send(List<BuiltPlatform> platforms, List<String> names, int skipped) throws IOException {
		try (ImageTar tar = new ImageTar()) {
			ArrayNode manifests = JsonNodeFactory.instance.arrayNode();
			ObjectNode forDocker = JsonNodeFactory.instance.objectNode();
			for (BuiltPlatform platform : platforms) {
				ObjectNode descriptor = addBlob(tar, SavedImage.MANIFEST, platform.manifest());
				manifests.add((platforms.size() > 1) ? descriptor.set("platform", platform.platform()) : descriptor);
				forDocker.put("Config", ImageTar.nameOf(addBlob(tar, "", platform.config()).path("digest").asString()));
				ArrayNode layers = forDocker.putArray("Layers");
				for (JsonNode layer : platform.layers()) {
					String file = ImageTar.nameOf(BlobReader.digestOf(layer));
					if (layers.size() >= skipped) {
						platform.check(layers.size(), this.blobs);
						tar.add(file, layer.path("size").asLong(0), () -> this.blobs.open(layer));
					}
					layers.add(file);
				}
			}
			JsonNode root = (platforms.size() == 1) ? manifests.path(0)
					: addBlob(tar, "application/vnd.oci.image.index.v1+json", index(manifests));
			ArrayNode named = JsonNodeFactory.instance.arrayNode();
			ArrayNode tags = forDocker.putArray("RepoTags");
			for (String name : names) {
				tags.add(name);
				named.addObject()
					.setAll((ObjectNode) root)
					.putObject("annotations")
					.put("io.containerd.image.name", name);
			}
			tar.add("index.json", index(named));
			tar.add("manifest.json", JsonMapper.shared().writeValueAsBytes(List.of(forDocker)));
			tar.add("oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.UTF_8));
			this.host.receiveImage(DockerPath.of("images", "load").with("quiet", "1"), tar);
		}
	}

	private static byte[] index(ArrayNode manifests) {
		return JsonMapper.shared()
			.writeValueAsBytes(JsonNodeFactory.instance.objectNode()
				.put("schemaVersion", 2)
				.put("mediaType", "application/vnd.oci.image.index.v1+json")
				.set(MANIFESTS, manifests));
	}

	private static ObjectNode addBlob(ImageTar tar, String type, byte[] bytes) {
		ObjectNode descriptor = SavedImage.describe(type, bytes);
		tar.add(ImageTar.nameOf(descriptor.path("digest").asString()), bytes);
		return descriptor;
	}

}
