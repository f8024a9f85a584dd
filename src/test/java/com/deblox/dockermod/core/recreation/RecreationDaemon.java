package com.deblox.dockermod.core.recreation;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A daemon with containers that do nothing. It can crash after any change.
 */
public final class RecreationDaemon implements Engine {

	private static final NodeName NODE = new NodeName("a");

	private final Map<String, ObjectNode> containers = new LinkedHashMap<>();

	/** The number of changes until it crashes. */
	private int left = Integer.MAX_VALUE;

	private int created;

	private long seconds;

	/** The method and the path of each request. */
	public final List<String> asked = new ArrayList<>();

	/** Lets it execute some more changes, and no request after them. */
	public void crashAfter(int changes) {
		this.left = changes;
	}

	boolean hasCrashed() {
		return this.left <= 0;
	}

	/** Starts the host again: only containers with a restart policy run by themselves. */
	public void restart() {
		this.left = Integer.MAX_VALUE;
		this.containers.values().forEach((container) -> container.withObject("/State").put("Running", false));
		this.containers.values()
			.stream()
			.filter((container) -> container.path("HostConfig")
				.path("RestartPolicy")
				.path("Name")
				.asString("")
				.equals("always"))
			.forEach(this::start);
	}

	public Collection<ObjectNode> containers() {
		return this.containers.values();
	}

	/** Returns the id of a new container that runs. */
	public String run(String name, ObjectNode spec) {
		ObjectNode container = create(name, spec);
		container.withObject("/State").put("Running", true);
		return container.path("Id").asString();
	}

	private ObjectNode create(String name, ObjectNode spec) {
		String id = String.format("%064x", ++this.created);
		ObjectNode container = JsonNodeFactory.instance.objectNode()
			.put("Id", id)
			.put("Name", "/" + name)
			.put("Image", "sha256:1")
			.put("RestartCount", 0)
			.put("Created", now());
		ObjectNode config = spec.deepCopy();
		container.set("HostConfig", config.remove("HostConfig"));
		container.set("Config", config);
		container.putObject("State").put("Running", false).put("StartedAt", now());
		this.containers.put(id, container);
		return container;
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		if (hasCrashed()) {
			throw new EngineException(ErrorCode.ENGINE_DOWN, NODE, "The daemon is down");
		}
		this.asked.add(request.method() + " " + String.join("/", request.path().segments()));
		if (request.path().segments().getLast().equals("record")) {
			return answer(404, "{\"message\":\"page not found\"}");
		}
		if (request.method().equals("GET")) {
			return read(request);
		}
		EngineResponse response = change(request);
		this.left--;
		if (hasCrashed()) {
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, NODE, "The daemon broke off");
		}
		return response;
	}

	private EngineResponse read(EngineRequest request) {
		if (request.path().segments().getFirst().equals("images")) {
			return answer(200, "{\"Id\":\"sha256:1\",\"Config\":{}}");
		}
		if (request.path().segments().size() == 2) {
			ArrayNode list = JsonNodeFactory.instance.arrayNode();
			this.containers.values().forEach((container) -> {
				ObjectNode row = list.addObject().put("Id", container.path("Id").asString());
				row.put("Created", Instant.parse(container.path("Created").asString()).getEpochSecond());
				row.putArray("Names").add(container.path("Name").asString());
				row.set("Labels", container.path("Config").path("Labels"));
			});
			return answer(200, list.toString());
		}
		ObjectNode container = find(request.path().containerReference());
		return (container == null) ? answer(404, "{\"message\":\"No such container\"}")
				: request.path().segments().getLast().equals("json") ? answer(200, container.toString())
						: answer(200, "[]");
	}

	private @Nullable ObjectNode find(String reference) {
		return this.containers.values()
			.stream()
			.filter((container) -> container.path("Id").asString().equals(reference)
					|| container.path("Name").asString().equals("/" + reference))
			.findFirst()
			.orElse(null);
	}

	private EngineResponse change(EngineRequest request) {
		String operation = request.path().segments().getLast();
		if (operation.equals("create")) {
			String name = String.valueOf(request.path().parameter("name"));
			return (find(name) != null) ? answer(409, "{\"message\":\"taken\"}") : answer(201,
					"{\"Id\":\"" + create(name, (ObjectNode) body(request)).path("Id").asString() + "\"}");
		}
		ObjectNode container = find(request.path().containerReference());
		if (container == null) {
			return answer(404, "{\"message\":\"No such container\"}");
		}
		if (request.method().equals("DELETE")) {
			this.containers.remove(container.path("Id").asString());
			return answer(204, "");
		}
		return change(operation, container, request);
	}

	private EngineResponse change(String operation, ObjectNode container, EngineRequest request) {
		switch (operation) {
			case "start" -> start(container);
			case "stop" -> container.withObject("/State").put("Running", false);
			case "update" -> {
				JsonNode policy = body(request).path("RestartPolicy");
				if (!policy.path("Name").asString("").matches("no|always")) {
					return answer(400, "{\"message\":\"invalid restart policy\"}");
				}
				container.withObject("/HostConfig").set("RestartPolicy", policy);
			}
			case "rename" -> {
				String name = String.valueOf(request.path().parameter("name"));
				if (find(name) != null) {
					return answer(409, "{\"message\":\"taken\"}");
				}
				container.put("Name", "/" + name);
			}
			default -> throw new IllegalStateException(operation);
		}
		return answer(204, "");
	}

	/** The two containers of an update must never write into the same volumes. */
	private void start(ObjectNode container) {
		String name = TemporaryName.original(DockerFormat.withoutSlash(container.path("Name").asString()));
		Consumer<ObjectNode> check = (other) -> {
			if (!other.path("Id").equals(container.path("Id")) && other.path("State").path("Running").asBoolean()
					&& TemporaryName.original(DockerFormat.withoutSlash(other.path("Name").asString())).equals(name)) {
				throw new AssertionError("Both containers of " + name + " run");
			}
		};
		this.containers.values().forEach(check);
		boolean isHealthy = !container.path("Config").path("Env").toString().contains("BAD");
		ObjectNode state = container.withObject("/State").put("Running", true).put("StartedAt", now());
		state.putObject("Health").put("Status", isHealthy ? "healthy" : "unhealthy");
	}

	private static JsonNode body(EngineRequest request) {
		return JsonMapper.shared().readTree(request.body());
	}

	private static EngineResponse answer(int status, String body) {
		return EngineResponse.of(NODE, status, Map.of(), body.getBytes(StandardCharsets.UTF_8));
	}

	private String now() {
		return Instant.ofEpochSecond(++this.seconds).toString();
	}

}
