package com.deblox.dockermod.base.client;

import java.util.List;

import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * An image in a list.
 */
public record ImageSummary(JsonNode json) implements DockerObject {

	public List<String> tags() {
		return DockerFormat.texts(this.json.path("RepoTags"));
	}

	/** Returns the names by which registries know exactly this image. */
	public List<String> digests() {
		return DockerFormat.texts(this.json.path("RepoDigests"));
	}

	/** Returns the seconds since 1970. */
	public long created() {
		return this.json.path("Created").asLong(0);
	}

	public long size() {
		return this.json.path("Size").asLong(0);
	}

}
