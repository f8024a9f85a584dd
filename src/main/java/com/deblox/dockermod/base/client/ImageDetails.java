package com.deblox.dockermod.base.client;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An inspected image.
 */
public record ImageDetails(JsonNode json) implements DockerObject {

	/**
	 * A value of the parameter {@code manifests} that a daemon takes for true, and that a
	 * node passes on although the hosts have different stores.
	 */
	public static final String OWN_MANIFESTS = "own";

	/**
	 * Returns the path of an inspect whose answer shows whether the image
	 * {@link #isPartial()}.
	 */
	public static DockerPath withManifests(String image) {
		return DockerPath.of("images", image, "json").with("manifests", OWN_MANIFESTS);
	}

	/** Whether the host lacks the image. All its values are empty then. */
	public boolean isMissing() {
		return this.json.isMissingNode();
	}

	public JsonNode config() {
		return this.json.path("Config");
	}

	@Override
	public JsonNode labels() {
		return config().path("Labels");
	}

	/** Returns the names by which registries know exactly this image. */
	public Stream<String> digests() {
		return new ImageSummary(this.json).digests().stream();
	}

	/** Whether it is the image of an id, which in the containerd store is a digest. */
	public boolean hasId(String id) {
		return id().equals(id) || digests().anyMatch((name) -> name.endsWith("@" + id));
	}

	/**
	 * Whether its daemon can run it, but not save it. The containerd store needs no layer
	 * that it has unpacked before. From Docker 29.1.2 on, only an inspect
	 * {@link #withManifests} shows that.
	 */
	public boolean isPartial() {
		String platform = platform();
		if (platform == null) {
			return hasDescriptor() && layers().isEmpty();
		}
		// an index can name another platform than the image's own configuration
		return !wholePlatforms().contains(platform)
				&& (platforms(false).contains(platform) || (this.json.has("Manifests") && wholePlatforms().isEmpty()));
	}

	/**
	 * Whether its daemon certainly has all layers. An older daemon does not list the
	 * manifests.
	 */
	public boolean isWhole() {
		return !isMissing() && !isPartial() && (!hasDescriptor() || this.json.has("Manifests"));
	}

	/**
	 * Returns the platforms of the manifests for which the containerd store has all
	 * content.
	 */
	public List<String> wholePlatforms() {
		return platforms(true);
	}

	private List<String> platforms(boolean areWhole) {
		return this.json.path("Manifests")
			.valueStream()
			.filter((manifest) -> manifest.path("Available").asBoolean(false) == areWhole && manifest.has("ImageData"))
			.map((manifest) -> manifest.at("/ImageData/Platform"))
			.map((one) -> one.path("os").asString("") + "/" + one.path("architecture").asString(""))
			.toList();
	}

	/** Returns {@code os/architecture}, or {@code null} if the image does not tell. */
	public @Nullable String platform() {
		String architecture = this.json.path("Architecture").asString("");
		return architecture.isEmpty() ? null : this.json.path("Os").asString("") + "/" + architecture;
	}

	/** Returns the variant of its architecture, such as {@code v7}, or an empty text. */
	public String variant() {
		return this.json.path("Variant").asString("");
	}

	public List<String> tags() {
		return new ImageSummary(this.json).tags();
	}

	public long size() {
		return this.json.path("Size").asLong(0);
	}

	/** Whether it is in the containerd store of Docker 28 or later. */
	public boolean hasDescriptor() {
		return this.json.has("Descriptor");
	}

	/** Returns the digests of the unpacked layers. */
	public JsonNode layers() {
		return this.json.path("RootFS").path("Layers");
	}

	public Collection<String> volumePaths() {
		return config().path("Volumes").propertyNames();
	}

}
