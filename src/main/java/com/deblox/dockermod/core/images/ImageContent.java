package com.deblox.dockermod.core.images;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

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

	private static final String HEALTHCHECK = "Healthcheck";

	private static final String PORTS = "ExposedPorts";

	/**
	 * The fields of a health check in Docker's order. Daemons before version 25 omit the
	 * start interval.
	 */
	private static final List<String> DECLARED = List.of("Test", "Interval", "Timeout", "StartPeriod", "Retries");

	/**
	 * From Docker 28.2 on, a daemon sorts all keys whenever it adds a deprecated field.
	 */
	private static final List<String> SORTED = DECLARED.stream().sorted().toList();

	private static final List<String> CONFIG = List.of("User", PORTS, "Env", "Entrypoint", "Cmd", "Volumes",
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
		ObjectNode ports = JsonNodeFactory.instance.objectNode();
		// the classic store of Docker 29 completes a port, and the other stores do not
		details.config()
			.path(PORTS)
			.propertyNames()
			.stream()
			.map((port) -> port.contains("/") ? port.toLowerCase(Locale.ROOT) : port + "/tcp")
			.sorted()
			.forEach(ports::putObject);
		return hash(details, SORTED, ports);
	}

	/**
	 * Returns all identities that the index can have for an image. Earlier releases have
	 * stored hashes of the keys as their daemons wrote them.
	 */
	static List<String> spellings(JsonNode image) {
		ImageDetails details = new ImageDetails(image);
		List<String> written = details.config()
			.path(HEALTHCHECK)
			.propertyNames()
			.stream()
			.filter(DECLARED::contains)
			.toList();
		return Stream
			.concat(Stream.of(written, DECLARED, SORTED)
				.map((order) -> hash(details, order, details.config().path(PORTS))), Stream.of(of(image)))
			.distinct()
			.toList();
	}

	/** Each daemon sorts the keys of the labels and the volumes. */
	private static String hash(ImageDetails details, List<String> checkOrder, JsonNode ports) {
		JsonNode image = details.json();
		if (details.layers().isEmpty()) {
			// a daemon can have images that it cannot read
			return details.id();
		}
		ObjectNode content = JsonNodeFactory.instance.objectNode();
		content.put("Created", details.createdText().replace(NEVER, ""));
		content.put("Platform", image.path("Os").asString("") + "/" + image.path("Architecture").asString(""));
		content.set("Layers", details.layers());
		for (String field : CONFIG) {
			JsonNode value = field.equals(PORTS) ? ports : details.config().path(field);
			// one store omits what the other one shows as empty
			if (value.isContainer() ? !value.isEmpty() : !value.asString("").isEmpty()) {
				content.set(field, value);
			}
		}
		if (content.get(HEALTHCHECK) instanceof ObjectNode check) {
			ObjectNode ordered = content.putObject(HEALTHCHECK);
			checkOrder.stream().filter(check::has).forEach((field) -> ordered.set(field, check.get(field)));
		}
		return Sha256.hex(content.toString()).substring(0, LENGTH);
	}

}
