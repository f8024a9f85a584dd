package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.JsonSlice;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * One container of a list. Its bytes stay as its daemon sent them, except for ambiguous
 * names, for ports that are published on all addresses, and for the {@code Nodes} at the
 * end.
 */
final class ContainerRow {

	private static final String NAMES = "Names";

	private final NodeName node;

	private final JsonSlice sent;

	private String id = "";

	/** Seconds since 1970; 0 if the daemon does not tell. */
	private long created;

	/** Each with a slash in front. */
	private List<String> names = List.of();

	private @Nullable JsonSlice labels;

	/** The members that may have to change, in the order of the bytes. */
	private final Map<String, JsonSlice> changeable = new LinkedHashMap<>(4);

	ContainerRow(NodeName node, JsonSlice sent) {
		this.node = node;
		this.sent = sent;
		sent.members(this::read);
	}

	private void read(String name, JsonSlice value) {
		switch (name) {
			case "Id" -> this.id = value.text();
			case "Created" -> this.created = value.number();
			case NAMES -> {
				this.names = value.items().stream().map(JsonSlice::text).toList();
				this.changeable.put(name, value);
			}
			case "Labels" -> this.labels = value;
			case "Ports" -> this.changeable.put(name, value);
			default -> {
			}
		}
	}

	NodeName node() {
		return this.node;
	}

	String id() {
		return this.id;
	}

	long created() {
		return this.created;
	}

	List<String> names() {
		return this.names;
	}

	boolean hasPorts() {
		JsonSlice ports = this.changeable.get("Ports");
		return ports != null && ports.isArray() && !ports.isEmpty();
	}

	boolean isIn(Locations.ProjectCopy copy) {
		return this.labels != null
				&& copy.has(this.node, this.id, DaemonJson.read(this.labels.bytes()).path(Labels.HOME).asString(""));
	}

	void write(ByteArrayOutputStream out, Predicate<String> isAmbiguous, PublishedPorts published) {
		int copied = this.sent.start();
		for (Map.Entry<String, JsonSlice> member : this.changeable.entrySet()) {
			JsonSlice value = member.getValue();
			JsonNode changed = member.getKey().equals(NAMES) ? changeNames(value, isAmbiguous)
					: changePorts(value, published);
			if (changed != null) {
				this.sent.copy(copied, value.start(), out);
				out.writeBytes(DaemonJson.write(changed));
				copied = value.end();
			}
		}
		writeRest(this.sent, copied, this.node, out);
	}

	/** Writes a row unchanged from an index on, and adds its node. */
	static void writeRest(JsonSlice sent, int from, NodeName node, ByteArrayOutputStream out) {
		sent.copy(from, sent.end() - 1, out);
		String end = (sent.isEmpty() ? "" : ",") + "\"Nodes\":[\"" + node + "\"]}";
		out.writeBytes(end.getBytes(StandardCharsets.UTF_8));
	}

	private @Nullable JsonNode changeNames(JsonSlice value, Predicate<String> isAmbiguous) {
		if (this.names.stream().noneMatch(isAmbiguous)) {
			return null;
		}
		ArrayNode changed = (ArrayNode) DaemonJson.read(value.bytes());
		for (int i = 0; i < changed.size(); i++) {
			String name = changed.get(i).asString("");
			if (isAmbiguous.test(name)) {
				changed.set(i, "/" + this.node + name);
			}
		}
		return changed;
	}

	private @Nullable JsonNode changePorts(JsonSlice value, PublishedPorts published) {
		if (!value.isArray() || value.isEmpty()) {
			return null;
		}
		JsonNode ports = DaemonJson.read(value.bytes());
		published.showInList(ports, this.node);
		return ports;
	}

}
