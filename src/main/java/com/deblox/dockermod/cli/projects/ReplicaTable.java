package com.deblox.dockermod.cli.projects;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.containers.DaemonRows;
import com.deblox.dockermod.cli.containers.IndexedContainers;
import com.deblox.dockermod.cli.containers.PsCommand;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/** The containers of a project, with their load and their ports. */
final class ReplicaTable {

	/** A node measures every two seconds. */
	private static final Duration MEASURING_TIME = Duration.ofSeconds(5);

	private static final int MOST_MEASURED = 100;

	private final List<JsonNode> containers;

	private final Map<String, String> nodeStates = new HashMap<>();

	private final Map<String, JsonNode> loads = new HashMap<>();

	private final DaemonRows rows = new DaemonRows();

	ReplicaTable(List<JsonNode> containers, JsonNode nodes) {
		this.containers = containers;
		nodes.forEach((node) -> this.nodeStates.put(text(node, "dockerInstance"), text(node, "state")));
	}

	/** Asks the hosts for what the index lacks. */
	void measure(NodeClient node) {
		List<JsonNode> running = this.containers.stream()
			.filter((one) -> stateOf(one).startsWith("running"))
			.limit(MOST_MEASURED)
			.toList();
		if (running.isEmpty()) {
			return;
		}
		DockerPath path = DockerPath.of("cluster", "stats");
		for (JsonNode one : running) {
			path = path.with("container",
					text(one, "dockerInstance") + "/" + TextFormat.shortId(text(one, "containerId")));
		}
		Deadline deadline = Deadline.in(MEASURING_TIME);
		try (EngineResponse response = node.open("GET", path, Map.of(), deadline);
				BufferedReader lines = new BufferedReader(new InputStreamReader(
						node.withIdleTimeout(response, MEASURING_TIME), StandardCharsets.UTF_8))) {
			this.rows.read(node, running, PsCommand.PORTS_TIME);
			readLoads(lines, running.size(), deadline);
		}
		catch (IOException | JacksonException | CommandException ex) {
			// the table shows which figures are unknown
		}
	}

	private void readLoads(BufferedReader lines, int count, Deadline deadline) throws IOException {
		for (String line = lines.readLine(); line != null; line = lines.readLine()) {
			JsonNode load = CliJson.read(line.isBlank() ? "{}" : line);
			if (load.has("cpu")) {
				this.loads.put(IndexedContainers.reference(load), load);
			}
			if (this.loads.size() == count || deadline.isExpired()) {
				return;
			}
		}
	}

	/** Prints the containers, and then the deployed services that have none. */
	void print(List<String> services, Instant now, LinePrinter out) {
		Table table = new Table("SERVICE", "CONTAINER", "NODE", "STATE", "CPU", "MEMORY", "IMAGE", "CREATED", "PORTS");
		for (JsonNode one : this.containers) {
			JsonNode load = this.loads.get(IndexedContainers.reference(one));
			JsonNode row = this.rows.of(one);
			String none = stateOf(one).startsWith("running") ? "?" : Listing.NONE;
			table.row(text(one.path("labels"), Labels.SERVICE), text(one, "name"), text(one, "dockerInstance"),
					stateOf(one), (load != null) ? Math.round(load.path("cpu").asDouble(0)) + "%" : none,
					(load != null) ? TextFormat.memory(load.path("memory").asLong(0)) : none, text(one, "image"),
					TextFormat.ago(one.path("created"), now), row.isMissingNode() ? none : DaemonRows.ports(row));
		}
		services.stream()
			.filter((service) -> this.containers.stream()
				.noneMatch((one) -> text(one.path("labels"), Labels.SERVICE).equals(service)))
			.forEach((service) -> table.row(service, Listing.NONE, Listing.NONE, "no container", Listing.NONE,
					Listing.NONE, Listing.NONE, Listing.NONE, Listing.NONE));
		table.print(out);
	}

	private String stateOf(JsonNode container) {
		return PsCommand.stateOn(this.nodeStates.getOrDefault(text(container, "dockerInstance"), ""),
				PsCommand.state(container));
	}

}
