package com.deblox.dockermod.base.client;

import java.util.List;

import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * A container in a list. A list does not show the owner, and an image can have the
 * owner's label: see {@link Provenance}.
 */
public record ContainerSummary(JsonNode json) implements ContainerView {

	public static List<ContainerSummary> allOf(JsonNode list) {
		return list.valueStream().map(ContainerSummary::new).toList();
	}

	@Override
	public String status() {
		return this.json.path("State").asString("");
	}

	@Override
	public String imageName() {
		return this.json.path("Image").asString("");
	}

	@Override
	public String imageId() {
		return this.json.path("ImageID").asString("");
	}

	/** Returns its name and those of the links to it, in the daemon's order. */
	public List<String> names() {
		return DockerFormat.texts(this.json.path("Names")).stream().map(DockerFormat::withoutSlash).toList();
	}

	/** Returns the first of its names, which can be that of a link. */
	public String firstName() {
		return names().stream().findFirst().orElse("");
	}

	/** Returns the seconds since 1970. */
	public long created() {
		return this.json.path("Created").asLong(0);
	}

	/** Returns the state in words, as in {@code Up 2 hours (healthy)}. */
	public String statusText() {
		return this.json.path("Status").asString("");
	}

	public List<Port> ports() {
		return this.json.path("Ports").valueStream().map(Port::new).toList();
	}

	/**
	 * A port of a listed container.
	 */
	public record Port(JsonNode json) {

		public String ip() {
			return this.json.path("IP").asString("");
		}

		public int privatePort() {
			return this.json.path("PrivatePort").asInt(0);
		}

		/** Returns the port on the host, or 0 if it is not published. */
		public int publicPort() {
			return this.json.path("PublicPort").asInt(0);
		}

		public String type() {
			return this.json.path("Type").asString("");
		}

	}

}
