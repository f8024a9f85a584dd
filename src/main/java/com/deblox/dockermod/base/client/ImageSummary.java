package com.deblox.dockermod.base.client;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import tools.jackson.databind.JsonNode;

/**
 * An image in a list.
 */
public record ImageSummary(JsonNode json) implements DockerObject {

	public List<String> tags() {
		return names("RepoTags");
	}

	/** Returns the names by which registries know exactly this image. */
	public List<String> digests() {
		return names("RepoDigests");
	}

	private List<String> names(String field) {
		return DockerFormat.texts(this.json.path(field))
			.stream()
			.filter((name) -> !ImageReference.isOfCopy(name))
			.toList();
	}

	/** Daemons also list digests and placeholders among the tags. */
	public boolean hasTag() {
		return tags().stream().anyMatch((name) -> !name.startsWith("<none>") && ImageReference.toTag(name) != null);
	}

	/** Whether its id or one of its names is among some references. */
	public boolean isAmong(Set<String> references) {
		return Stream.of(List.of(id()), tags(), digests()).flatMap(List::stream).anyMatch(references::contains);
	}

	/** Returns the seconds since 1970. */
	public long created() {
		return this.json.path("Created").asLong(0);
	}

	public long size() {
		return this.json.path("Size").asLong(0);
	}

}
