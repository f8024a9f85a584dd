package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.capacity.JsonSize;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The largest containers, volumes and networks that a user may create, as
 * {@link JsonSize} measures them. Their labels and much else are in each list of their
 * host, so one user could make these lists too large for everybody.
 */
final class SpecSizes {

	private static final int KIB = 1024;

	private static final int LISTED = 64 * KIB;

	private static final int WHOLE = 512 * KIB;

	private static final int LABELS = 16 * KIB;

	private static final int ENDPOINT = 8 * KIB;

	/** A daemon lists some hundred bytes for a mount, however short its path is. */
	private static final int MOUNTS = 100;

	private SpecSizes() {
	}

	/**
	 * Checks a new container, with what it inherits.
	 * @param image the inspected image
	 * @param inheritedMounts the mounts of the containers in {@code VolumesFrom}
	 */
	static void checkContainer(JsonNode spec, JsonNode image, List<JsonNode> inheritedMounts) {
		JsonNode config = image.path("Config");
		checkShown(config.path("Labels"));
		JsonNode host = spec.path("HostConfig");
		JsonNode volumes = merged("Volumes", config, spec);
		int mounts = volumes.size() + host.path("Binds").size() + host.path("Mounts").size() + inheritedMounts.size();
		if (mounts > MOUNTS) {
			throw new EngineException(ErrorCode.TOO_LARGE, null, "The container has " + mounts
					+ " mounts, with those of its image, and a user's may have " + MOUNTS + ": use fewer");
		}
		Stream<JsonNode> listed = Stream.of(merged("Labels", config, spec), merged("ExposedPorts", config, spec),
				chosen("Entrypoint", config, spec), chosen("Cmd", config, spec), volumes, host.path("Binds"),
				host.path("Mounts"), host.path("PortBindings"), host.path("Links"), spec.path("NetworkingConfig"));
		check(Stream.concat(listed, inheritedMounts.stream()).mapToLong(JsonSize::of).sum(), LISTED,
				"The labels, command, ports and mounts of the container and its image");
		check(JsonSize.of(spec) + JsonSize.of(config), WHOLE, "The settings of the container and its image");
	}

	/** Refuses an image whose labels the node has left out. */
	static void checkShown(JsonNode labels) {
		if (labels.has(Labels.OMITTED)) {
			throw new EngineException(ErrorCode.TOO_LARGE, null,
					"The labels and the environment of the image are too large: use another image");
		}
	}

	private static JsonNode merged(String field, JsonNode image, JsonNode spec) {
		ObjectNode merged = JsonNodeFactory.instance.objectNode();
		image.path(field).forEachEntry(merged::set);
		spec.path(field).forEachEntry(merged::set);
		return merged;
	}

	private static JsonNode chosen(String field, JsonNode image, JsonNode spec) {
		return AllowedFields.isEmpty(spec.path(field)) ? image.path(field) : spec.path(field);
	}

	/** Checks the labels of a volume or a network, and returns them. */
	static ObjectNode checkLabels(ObjectNode labels) {
		check(JsonSize.of(labels), LABELS, "The labels of the volume or network");
		return labels;
	}

	/** Checks the settings of a container in one network, and returns them. */
	static ObjectNode checkEndpoint(ObjectNode endpoint) {
		check(JsonSize.of(endpoint), ENDPOINT, "The aliases and links of the container in one network");
		return endpoint;
	}

	private static void check(long bytes, int most, String what) {
		if (bytes > most) {
			throw new EngineException(ErrorCode.TOO_LARGE, null, what + " need " + Math.ceilDiv(bytes, KIB)
					+ " KiB, and a user may have " + most / KIB + " KiB: use fewer or shorter ones");
		}
	}

}
