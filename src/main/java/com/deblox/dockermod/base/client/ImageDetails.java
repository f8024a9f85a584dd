package com.deblox.dockermod.base.client;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An inspected image.
 */
public record ImageDetails(JsonNode json) implements DockerObject {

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
	 * Whether its daemon can run it, but neither read nor save it. The containerd store
	 * pulls no layer that it has unpacked before.
	 */
	public boolean isPartial() {
		return hasDescriptor() && platform() == null && layers().isEmpty();
	}

	/** Returns {@code os/architecture}, or {@code null} if the image does not tell. */
	public @Nullable String platform() {
		String architecture = this.json.path("Architecture").asString("");
		return architecture.isEmpty() ? null : this.json.path("Os").asString("") + "/" + architecture;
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
