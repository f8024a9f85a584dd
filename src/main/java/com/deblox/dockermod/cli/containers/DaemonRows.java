package com.deblox.dockermod.cli.containers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * The rows of {@code docker ps} for some containers of the index, which has no ports,
 * commands or mounts, and only a few labels.
 */
public final class DaemonRows {

	/** The most containers whose ids fit into the URL of a request. */
	static final int MOST_IDS = 200;

	private final Map<String, JsonNode> rows = new HashMap<>();

	/** Asks the daemons. A node that does not answer leaves its containers out. */
	public void read(NodeClient node, List<JsonNode> containers, Duration timeout) {
		if (containers.isEmpty()) {
			return;
		}
		DockerPath path = DockerPath.of("containers", "json").with("all", true);
		if (containers.size() <= MOST_IDS) {
			StringJoiner ids = new StringJoiner("\",\"", "{\"id\":[\"", "\"]}");
			containers.forEach((container) -> ids.add(TextFormat.shortId(text(container, "containerId"))));
			path = path.with("filters", ids);
		}
		for (JsonNode row : node.exchange("GET", path, null, timeout)) {
			this.rows.put(row.path("Nodes").path(0).asString("") + "/" + text(row, "Id"), row);
		}
	}

	/** Returns the row for a container of the index, or a missing node. */
	public JsonNode of(JsonNode container) {
		return this.rows.getOrDefault(IndexedContainers.reference(container), MissingNode.getInstance());
	}

	/** Formats the ports as docker does, with neighbours as one range. */
	public static String ports(JsonNode row) {
		List<Port> ports = new ArrayList<>();
		for (JsonNode port : row.path("Ports")) {
			ports.add(new Port(text(port, "IP"), port.path("PublicPort").asInt(0), port.path("PrivatePort").asInt(0),
					text(port, "Type")));
		}
		if (ports.size() > 1) {
			ports.sort(Comparator.comparing(Port::address)
				.thenComparing(Port::type)
				.thenComparingInt(Port::inside)
				.thenComparingInt(Port::outside));
		}
		StringJoiner text = new StringJoiner(", ");
		int first = 0;
		for (int i = 0; i < ports.size(); i++) {
			if (i + 1 == ports.size() || !ports.get(i + 1).equals(ports.get(i).next())) {
				text.add(ports.get(first).formatRange(i - first));
				first = i + 1;
			}
		}
		return text.toString();
	}

	static String networks(JsonNode row) {
		return String.join(",", row.path("NetworkSettings").path("Networks").propertyNames());
	}

	static String mounts(JsonNode row) {
		StringJoiner text = new StringJoiner(",");
		for (JsonNode mount : row.path("Mounts")) {
			text.add(text(mount, text(mount, "Name").isEmpty() ? "Source" : "Name"));
		}
		return text.toString();
	}

	/**
	 * A port of a container.
	 *
	 * @param outside the port of the host, or 0 if it is not published
	 */
	private record Port(String address, int outside, int inside, String type) {

		Port next() {
			return new Port(this.address, (this.outside > 0) ? this.outside + 1 : 0, this.inside + 1, this.type);
		}

		String formatRange(int more) {
			String host = this.address.contains(":") ? "[" + this.address + "]" : this.address;
			return ((this.outside > 0) ? host + ":" + range(this.outside, more) + "->" : "") + range(this.inside, more)
					+ "/" + this.type;
		}

		private static String range(int first, int more) {
			return first + ((more > 0) ? "-" + (first + more) : "");
		}

	}

}
