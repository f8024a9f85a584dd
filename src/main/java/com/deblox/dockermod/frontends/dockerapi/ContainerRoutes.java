package com.deblox.dockermod.frontends.dockerapi;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.JsonSlice;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The routes of containers and execs. Requests go to the node that has the container; the
 * cluster places new containers.
 */
final class ContainerRoutes {

	private static final String PORTS = "\"Ports\":{";

	private final ClusterRequests requests;

	private final Cluster cluster;

	private final Function<CreateOrder, List<NodeResponse>> creator;

	private final NetworkNames networks;

	private final PublishedPorts ports;

	private final Locations locations;

	private final ProjectFilter projects;

	private final ContainerList list;

	/**
	 * Creates the routes.
	 * @param creator creates containers on the nodes that it chooses
	 */
	ContainerRoutes(ClusterRequests requests, Function<CreateOrder, List<NodeResponse>> creator, Locations locations,
			NetworkNames networks) {
		this.requests = requests;
		this.cluster = requests.cluster();
		this.creator = creator;
		this.networks = networks;
		this.ports = new PublishedPorts(requests.cluster());
		this.locations = locations;
		this.projects = new ProjectFilter(locations, requests.cluster().self());
		this.list = new ContainerList(requests, this.ports, this.projects);
	}

	Map<String, Engine> handlers() {
		return Map.of("GET /containers/json", this.list, "POST /containers/prune",
				this.projects.prune(SumHandler.prune(this.cluster), this.requests), "POST /containers/create",
				this::create, "GET /containers/{id}/json", this::inspect, "DELETE /containers/{id}", this::remove);
	}

	private EngineResponse create(EngineRequest request) {
		String name = request.path().parameter("name");
		if (!(DaemonJson.readSpec(request, "container") instanceof ObjectNode spec)) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"config cannot be empty in order to create a container");
		}
		this.networks.inSpec(spec, request);
		CreateOrder order = new CreateOrder(spec,
				(name != null && !name.isEmpty()) ? DockerFormat.withoutSlash(name) : null, null, PullPolicy.NEVER,
				request.node(), this.cluster.self(), request.path().parameter("platform"), request.path().version(),
				null, request.context());
		return switch (this.creator.apply(order).getFirst()) {
			case NodeResponse.Answered answered -> withWarnings(answered, order);
			case NodeResponse.Failed failed -> throw failed.failure();
		};
	}

	private EngineResponse withWarnings(NodeResponse.Answered created, CreateOrder order) {
		List<String> warnings = created.isError() ? List.of() : this.locations.warnings(order, created.node());
		return DockerFormat.withWarnings(created.toResponse(), warnings);
	}

	/** Remembers the container, since a tool that updates it creates the new one next. */
	private EngineResponse remove(EngineRequest request) {
		ContainerEntry container = this.locations.container(request.path().containerReference(), request.caller());
		EngineResponse response = this.cluster.execute(request);
		if (container != null && !response.isError()) {
			this.locations.removedContainer(container);
		}
		return response;
	}

	/**
	 * For any name, {@code docker inspect} asks for a container first, and tries other
	 * types only after a 404. So a lost node must not hide an image, a network or a
	 * volume.
	 */
	private EngineResponse find(EngineRequest request) {
		try {
			return this.cluster.execute(request);
		}
		catch (EngineException ex) {
			String name = request.path().containerReference();
			if (ex.errorCode() != ErrorCode.NOT_ALL_ASKED || !isOther(name, request)) {
				throw ex;
			}
			return EngineResponse.error(this.cluster.self(), 404, "No such container: " + name);
		}
	}

	/** Whether an image, a network or a volume has this name. */
	private boolean isOther(String name, EngineRequest request) {
		ResourceHolders holders = new ResourceHolders(this.requests);
		try {
			return Stream.of(ImageRoutes.image(name), DockerPath.of("networks", name), DockerPath.of("volumes", name))
				.anyMatch((path) -> holders.find(List.of(path), request).node() != null);
		}
		catch (EngineException ex) {
			// the client may not see images, or no node answers
			return false;
		}
	}

	/** Adds the {@code Node}, as classic Swarm did. */
	private EngineResponse inspect(EngineRequest request) {
		EngineResponse response = find(request);
		if (response.status() != 200 || request.method().equals("HEAD")) {
			return response;
		}
		byte[] body;
		try (response) {
			body = response.readBody();
		}
		try {
			return response.withBody(withNode(body, response.node()));
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(response.node(), ex);
		}
	}

	/**
	 * Appends the key to the bytes, and reads only the published ports as JSON. If a
	 * daemon writes them in another way, its whole answer is read.
	 */
	private byte[] withNode(byte[] body, NodeName name) {
		String json = new String(body, StandardCharsets.ISO_8859_1);
		int ports = json.indexOf(PORTS);
		boolean isPublished = json.contains("\"HostIp\"");
		int end = json.lastIndexOf('}');
		if (json.startsWith("{\"") && end > 0 && (!isPublished || (ports > 0 && ports == json.lastIndexOf(PORTS)))) {
			String node = ",\"Node\":" + text(describe(name)) + "}\n";
			return (isPublished ? withAddresses(json, body, ports + PORTS.length() - 1, name) + node
					: json.substring(0, end) + node)
				.getBytes(StandardCharsets.ISO_8859_1);
		}
		if (!(DaemonJson.read(body) instanceof ObjectNode container)) {
			return body;
		}
		this.ports.showInInspect(container.path("NetworkSettings").path("Ports"), name);
		container.set("Node", describe(name));
		return DaemonJson.write(container);
	}

	/**
	 * Replaces the addresses of the published ports, and leaves out the closing brace.
	 */
	private String withAddresses(String json, byte[] body, int at, NodeName name) {
		JsonSlice written = JsonSlice.at(body, at);
		JsonNode ports = DaemonJson.read(written.bytes());
		this.ports.showInInspect(ports, name);
		return json.substring(0, at) + text(ports) + json.substring(written.end(), json.lastIndexOf('}'));
	}

	/** The bytes of the JSON, each as a character. */
	private static String text(JsonNode json) {
		return new String(DaemonJson.write(json), StandardCharsets.ISO_8859_1);
	}

	private ObjectNode describe(NodeName name) {
		Node node = this.ports.find(name);
		DaemonInfo engine = (node != null) ? node.engine() : null;
		return JsonNodeFactory.instance.objectNode()
			.put("Name", name.value())
			.put("Addr", (node != null) ? node.address() : "")
			.put("ID", (engine != null) ? engine.id() : "");
	}

}
