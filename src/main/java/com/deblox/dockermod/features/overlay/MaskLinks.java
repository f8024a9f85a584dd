package com.deblox.dockermod.features.overlay;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes {@link NameMasks} as the links of an endpoint. If a name is the alias of a link,
 * the daemon looks up the link's target instead. So a link to a container that does not
 * exist hides the name in that network. It also hides {@code NAME.NETWORK}, which a
 * second link restores. Clients see neither link.
 */
final class MaskLinks {

	/** The prefix of a mask. Existing containers store it, so it must never change. */
	private static final String MASK = "dockermod-mask.invalid:";

	private static final String LINKS = "Links";

	private static final BytePattern IN_JSON = new BytePattern('"' + MASK);

	private MaskLinks() {
	}

	static boolean isMask(String link) {
		return link.startsWith(MASK);
	}

	/** Returns the names that have a mask or another link at an endpoint. */
	static Set<String> aliases(JsonNode endpoint) {
		return links(endpoint).stream()
			.map((link) -> link.substring(link.indexOf(':') + 1))
			.collect(Collectors.toSet());
	}

	/**
	 * Adds masks to an endpoint.
	 * @param isOverlay whether the network is an overlay, whose name server knows
	 * qualified names
	 */
	static void add(ObjectNode endpoint, String network, boolean isOverlay, Collection<String> names) {
		for (String name : names) {
			endpoint.withArrayProperty(LINKS).add(MASK + name);
			if (!isOverlay) {
				endpoint.withArrayProperty(LINKS).add(qualified(name, network));
			}
		}
	}

	private static String qualified(String name, String network) {
		return name + ":" + name + "." + network;
	}

	/** Existing containers of overlays can have this link beside a mask. */
	private static String upperCase(String name) {
		return name + ":" + name.toUpperCase(Locale.ROOT);
	}

	/** Removes the masks from an inspected container, so that a copy gets its own. */
	static EngineResponse hide(EngineResponse inspected) {
		byte[] body = inspected.bodyInMemory();
		if (body == null || IN_JSON.find(body, 0, body.length) < 0
				|| !(DockerFormat.readLeniently(body) instanceof ObjectNode container)) {
			return inspected;
		}
		new ContainerDetails(container).endpoints().forEachEntry(MaskLinks::remove);
		return inspected.withBody(JsonMapper.shared().writeValueAsBytes(container));
	}

	private static void remove(String network, JsonNode endpoint) {
		List<String> links = links(endpoint);
		Set<String> added = new HashSet<>();
		links.stream()
			.filter(MaskLinks::isMask)
			.map((mask) -> mask.substring(MASK.length()))
			.forEach((name) -> added.addAll(List.of(MASK + name, qualified(name, network), upperCase(name))));
		if (!added.isEmpty() && endpoint instanceof ObjectNode object) {
			object.putNull(LINKS);
			links.stream()
				.filter((link) -> !added.contains(link))
				.forEach((link) -> object.withArrayProperty(LINKS).add(link));
		}
	}

	private static List<String> links(JsonNode endpoint) {
		return endpoint.path(LINKS).valueStream().map((link) -> link.asString("")).toList();
	}

}
