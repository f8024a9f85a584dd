package com.deblox.dockermod.core.images;

import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ImageDetails;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Identifies an image by its content. The same image has different ids in the two image
 * stores of Docker.
 */
public final class ImageContent {

	private static final int LENGTH = 32;

	/** Daemons before version 25 omit its start interval. */
	private static final String HEALTHCHECK = "Healthcheck";

	private static final List<String> CONFIG = List.of("User", "ExposedPorts", "Env", "Entrypoint", "Cmd", "Volumes",
			"WorkingDir", "Labels", "StopSignal", HEALTHCHECK, "OnBuild", "Shell");

	private static final String NEVER = "0001-01-01T00:00:00Z";

	private ImageContent() {
	}

	/**
	 * Returns the identity of an image, which is the same on all hosts.
	 * @param image the response of a daemon to {@code GET /images/{name}/json}
	 */
	public static String of(JsonNode image) {
		ImageDetails details = new ImageDetails(image);
		if (details.layers().isEmpty()) {
			// a daemon can have images that it cannot read
			return details.id();
		}
		ObjectNode content = JsonNodeFactory.instance.objectNode();
		content.put("Created", details.createdText().replace(NEVER, ""));
		content.put("Platform", image.path("Os").asString("") + "/" + image.path("Architecture").asString(""));
		content.set("Layers", details.layers());
		for (String field : CONFIG) {
			JsonNode value = details.config().path(field);
			// one store omits what the other one shows as empty
			if (value.isContainer() ? !value.isEmpty() : !value.asString("").isEmpty()) {
				content.set(field, value);
			}
		}
		if (content.get(HEALTHCHECK) instanceof ObjectNode check) {
			content.set(HEALTHCHECK, check.deepCopy().without("StartInterval"));
		}
		return Sha256.hex(content.toString()).substring(0, LENGTH);
	}

}
