package com.deblox.dockermod.features.failover;

import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.core.routing.RoutingCluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A daemon with containers that do nothing. It has each image, and no volume.
 */
final class FailoverDaemon implements Engine {

	final Map<String, ObjectNode> containers = new LinkedHashMap<>();

	/** The requests that change something, such as {@code start web}. */
	final List<String> changes = new ArrayList<>();

	String id = "engine";

	/** The labels of each image, which new containers inherit. */
	final ObjectNode imageLabels = JsonMapper.shared().createObjectNode();

	boolean refusesStarts;

	boolean remembersRemovals = true;

	private final Clock clock;

	private int created;

	FailoverDaemon(Clock clock) {
		this.clock = clock;
	}

	ObjectNode get(String reference) {
		return Objects.requireNonNull(find(reference), reference);
	}

	boolean runs(String reference) {
		return get(reference).path("State").path("Running").asBoolean();
	}

	/** Lets the program of a container exit. */
	void exit(String reference) {
		get(reference).putObject("State")
			.put("Status", "exited")
			.put("Running", false)
			.put("FinishedAt", this.clock.instant().toString());
	}

	private @Nullable ObjectNode find(String reference) {
		return this.containers.values()
			.stream()
			.filter((one) -> one.path("Id").asString("").equals(reference)
					|| new ContainerDetails(one).name().equals(reference))
			.findFirst()
			.orElse(null);
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		if (request.path().segments().getLast().equals("record")) {
			return error(404, "The container has no record");
		}
		if (request.operation().isOnContainer()) {
			ObjectNode container = find(request.path().containerReference());
			return (container != null) ? onContainer(container, request) : error(404, "No such container");
		}
		return switch (request.path().segments().getFirst()) {
			case "info" -> answer(200, Map.of("ID", this.id, "CgroupDriver", "systemd"));
			case "events" -> this.remembersRemovals ? answer(200, Map.of("Action", "destroy"))
					: EngineResponse.of(RoutingCluster.A, 200, Map.of(), new byte[0]);
			case "images" -> answer(200, Map.of("Id", "sha256:1", "Config", Map.of("Labels", this.imageLabels)));
			case "containers" -> request.method().equals("GET") ? list(request) : create(request);
			default -> error(404, "page not found");
		};
	}

	private EngineResponse list(EngineRequest request) {
		String[] label = JsonMapper.shared()
			.readTree(request.path().parameter("filters"))
			.at("/label/0")
			.asString()
			.split("=", 2);
		return answer(200,
				this.containers.values()
					.stream()
					.map((one) -> Map.of("Id", one.path("Id"), "Labels", one.at("/Config/Labels"), "State",
							one.at("/State/Status")))
					.filter((row) -> has(row.get("Labels"), label))
					.toList());
	}

	private static boolean has(@Nullable JsonNode labels, String[] label) {
		return labels != null && labels.has(label[0])
				&& (label.length == 1 || labels.path(label[0]).asString().equals(label[1]));
	}

	private EngineResponse create(EngineRequest request) {
		String name = String.valueOf(request.path().parameter("name"));
		if (find(name) != null) {
			return error(409, "The name is in use");
		}
		String id = Sha256.hex("container" + ++this.created);
		ObjectNode config = (ObjectNode) JsonMapper.shared().readTree(request.body());
		this.imageLabels.forEachEntry(config.withObjectProperty("Labels")::putIfAbsent);
		ObjectNode container = config.objectNode().put("Id", id).put("Name", "/" + name).put("Image", "sha256:1");
		container.set("HostConfig", config.withObjectProperty("HostConfig"));
		container.set("Config", config.without("HostConfig"));
		container.put("Created", this.clock.instant().toString());
		container.putObject("State").put("Status", "created").put("Running", false);
		this.containers.put(id, container);
		this.changes.add("create " + name);
		return answer(201, Map.of("Id", id));
	}

	private EngineResponse onContainer(ObjectNode container, EngineRequest request) {
		String verb = request.method().equals("DELETE") ? "remove" : request.path().segments().getLast();
		if (request.method().equals("GET")) {
			return answer(200, verb.equals("json") ? container : List.of());
		}
		if (verb.equals("start") && this.refusesStarts) {
			return error(500, "port is already allocated");
		}
		this.changes
			.add(verb + " " + new ContainerDetails(container).name() + (request.flag("v") ? " with volumes" : ""));
		switch (verb) {
			case "start", "restart" -> container.putObject("State").put("Status", "running").put("Running", true);
			case "stop" -> exit(container.path("Id").asString(""));
			case "rename" -> container.put("Name", "/" + request.path().parameter("name"));
			case "remove" -> this.containers.remove(container.path("Id").asString(""));
			// the program survives its signal
			case "kill" -> container.put("Signal", request.path().parameter("signal"));
			default -> throw new IllegalStateException(verb);
		}
		return answer(200, Map.of());
	}

	private static EngineResponse error(int status, String message) {
		return EngineResponse.error(RoutingCluster.A, status, message);
	}

	private static EngineResponse answer(int status, Object body) {
		return EngineResponse.of(RoutingCluster.A, status, Map.of(), JsonMapper.shared().writeValueAsBytes(body));
	}

}
