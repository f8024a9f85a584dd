package com.deblox.dockermod.core.index;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

import com.deblox.dockermod.core.networks.Overlay;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A network of the cluster as a daemon shows it, without its containers. Each host that
 * has the network publishes it.
 *
 * @param id the id in the cluster
 * @param text the JSON
 * @param created the time at which its host got it
 * @param overlay the host's part of it if it spans hosts, else {@code null}
 */
public record NetworkDefinition(String id, String name, String text, Instant created, @Nullable Overlay overlay) {

	private static final String ID = "Id";

	private static final String NAME = "Name";

	private static final List<String> FIELDS = List.of(NAME, "Created", "Scope", "Driver", "EnableIPv4", "EnableIPv6",
			"IPAM", "Internal", "Attachable", "Ingress", "ConfigFrom", "ConfigOnly", "Options", "Labels");

	/** The only driver whose networks every host can create. */
	private static final String BRIDGE = "bridge";

	static NetworkDefinition of(String id, JsonNode network) {
		ObjectNode definition = JsonNodeFactory.instance.objectNode();
		definition.put(ID, id);
		for (String field : FIELDS) {
			if (network.has(field)) {
				definition.set(field, network.get(field));
			}
		}
		return of(definition, definition.toString());
	}

	/** Reads what {@link #text()} returned. An empty text is no definition. */
	static @Nullable NetworkDefinition ofText(String text) {
		if (text.isEmpty()) {
			return null;
		}
		return of(JsonMapper.shared().readTree(text), text);
	}

	private static NetworkDefinition of(JsonNode definition, String text) {
		Instant created;
		try {
			created = Instant.parse(definition.path("Created").asString(""));
		}
		catch (DateTimeParseException ex) {
			created = Instant.MAX;
		}
		return new NetworkDefinition(definition.path(ID).asString(""), definition.path(NAME).asString(""), text,
				created, Overlay.of(definition));
	}

	/**
	 * Returns the network as a daemon shows it. The caller may change the result.
	 */
	public ObjectNode json() {
		return (ObjectNode) JsonMapper.shared().readTree(this.text);
	}

	/**
	 * Whether only some hosts can have the network, because it uses an interface of the
	 * host. Its containers must stay on those hosts.
	 */
	public boolean isBoundToHost() {
		return !json().path("Driver").asString(BRIDGE).equals(BRIDGE);
	}

}
