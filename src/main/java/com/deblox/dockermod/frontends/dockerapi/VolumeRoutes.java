package com.deblox.dockermod.frontends.dockerapi;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.Cluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The routes of volumes. Each volume is on one node. If several nodes have a volume of
 * the same name, clients name them {@code node/name}.
 */
final class VolumeRoutes {

	private static final String NODES = "Nodes";

	private final ClusterRequests requests;

	private final Locations locations;

	private final ProjectFilter projects;

	private final Engine holder;

	VolumeRoutes(ClusterRequests requests, Locations locations) {
		this.requests = requests;
		this.locations = locations;
		this.projects = new ProjectFilter(locations, requests.cluster().self());
		this.holder = new ResourceHolders(requests)
			.one((path) -> List.of(DockerPath.of("volumes", path.segments().get(1))));
	}

	Map<String, Engine> handlers() {
		return Map.of("GET /volumes", this::list, "POST /volumes/prune",
				this.projects.prune(SumHandler.prune(this.requests.cluster()), this.requests), "POST /volumes/create",
				(request) -> withNode(request, create(request)), "GET /volumes/**",
				(request) -> withNode(request, onHolder(request)), "PUT /volumes/**", this::onHolder,
				"DELETE /volumes/**", this::remove);
	}

	private EngineResponse list(EngineRequest request) {
		Cluster cluster = this.requests.cluster();
		Locations.ProjectCopy copy = this.projects.of(request);
		return new ResponseMerger(cluster).merge(request, (parts) -> mergeLists(
				parts.stream().filter((part) -> copy == null || part.node().equals(copy.home())).toList()));
	}

	private static JsonNode mergeLists(List<ResponseMerger.Part<JsonNode>> parts) {
		Map<String, List<ObjectNode>> rows = new LinkedHashMap<>();
		ArrayNode warnings = JsonNodeFactory.instance.arrayNode();
		for (ResponseMerger.Part<JsonNode> part : parts) {
			for (VolumeDetails item : VolumeDetails.allOf(part.content())) {
if (item.json() instanceof ObjectNode volume) {
					volume.putArray(NODES).add(part.node().value());
					rows.computeIfAbsent(name(volume), (name) -> new ArrayList<>()).add(volume);
				}
			}
			part.content()
				.path("Warnings")
				.forEach((warning) -> warnings.add(part.node() + ": " + warning.asString("")));
		}
		ArrayNode volumes = JsonNodeFactory.instance.arrayNode();
		rows.forEach((name, ofName) -> {
			Collection<ObjectNode> joined = SharedVolumes.join(ofName);
			if (joined.size() > 1) {
				joined.forEach((row) -> row.put("Name", row.path(NODES).path(0).asString("") + "/" + name));
			}
			volumes.addAll(joined);
		});
		ObjectNode merged = JsonNodeFactory.instance.objectNode();
		merged.set("Volumes", volumes);
		merged.set("Warnings", warnings.isEmpty() ? JsonNodeFactory.instance.nullNode() : warnings);
		return merged;
	}

	private static String name(JsonNode volume) {
		return new VolumeDetails(volume).exactName();
	}

	/** Adds the {@code Nodes}, as the list does. */
	private EngineResponse withNode(EngineRequest request, EngineResponse response) {
		if ((response.status() != 200 && response.status() != 201) || request.method().equals("HEAD")) {
			return response;
		}
		return DaemonJson.change(response, (volume) -> {
			Set<NodeName> sharers = namesNode(request) ? Set.of() : sharers(name(volume), request);
			ArrayNode nodes = volume.putArray(NODES);
			(sharers.isEmpty() ? Set.of(response.node()) : sharers).forEach((node) -> nodes.add(node.value()));
		});
	}

	/**
	 * Sends the request to the node that has the volume. If the index does not have it,
	 * all daemons are asked, unless other hosts have the volume for their own copies of a
	 * compose project.
	 */
	private EngineResponse onHolder(EngineRequest request) {
		List<String> segments = request.path().segments();
		if (segments.size() == 3) {
			for (Node node : this.requests.cluster().nodes()) {
				if (node.name().value().equals(segments.get(1))) {
					DockerPath path = new DockerPath(request.path().version(), List.of("volumes", segments.getLast()),
							request.path().query());
					return this.requests.execute(request.withPath(path).withNode(node.name()));
				}
			}
		}
		String name = segments.getLast();
		NodeName self = this.requests.cluster().self();
		NodeName node = namesNode(request) ? null : this.locations.volume(name, self, request.caller());
		EngineResponse response = (node != null) ? this.requests.execute(request.withNode(node)) : null;
		if (response != null && response.status() == 404
				&& !this.locations.isVolumeSeparate(name, self, request.caller())) {
			response.close();
			response = null;
		}
		if (response == null) {
			response = this.holder.execute(request);
		}
		return response;
	}

	private EngineResponse remove(EngineRequest request) {
		String name = request.path().segments().getLast();
		Set<NodeName> sharers = namesNode(request) ? Set.of() : sharers(name, request);
		EngineResponse response = sharers.isEmpty() ? onHolder(request)
				: new SharedVolumes(this.requests).remove(request, sharers);
		if (!response.isError()) {
			(sharers.isEmpty() ? Set.of(response.node()) : sharers)
				.forEach((node) -> this.locations.removedVolume(name, node));
		}
		return response;
	}

	private Set<NodeName> sharers(String name, EngineRequest request) {
		return this.locations.sharers(name, this.requests.cluster().self(), request.caller());
	}

	/** Whether the client chose a node, also with {@code node/name}. */
	private static boolean namesNode(EngineRequest request) {
		return request.path().segments().size() > 2 || ClusterRequests.namesNode(request);
	}

	/**
	 * Creates a volume where a volume of the name exists, since Docker's create of an
	 * existing volume is no error; else where its compose project is; else on this node.
	 */
	private EngineResponse create(EngineRequest request) {
		EngineRequest addressed = this.requests.toNode(request);
		JsonNode spec = DaemonJson.readSpec(request, "volume");
		if (!request.caller().isAdmin() && spec instanceof ObjectNode ofUser) {
			this.locations.nameOwner(ofUser, request.caller());
			addressed = addressed.withBody(DaemonJson.write(ofUser));
		}
		// only an administrator may create a second volume of a name; a daemon reports
		// the errors for invalid names
		if ((ClusterRequests.namesNode(request) && request.caller().isAdmin()) || name(spec).contains("/")) {
			return this.requests.execute(addressed);
		}
		NodeName asked = Objects.requireNonNull(addressed.node());
		if (name(spec).isEmpty()) {
			NodeName home = this.locations.home(spec, asked, request);
			return this.requests.execute((home != null) ? addressed.withNode(home) : addressed);
		}
		EngineResponse response = this.requests
			.execute(addressed.withNode(this.locations.placeVolume(spec, asked, request)));
		this.locations.createdVolume(name(spec));
		return response;
	}

}
