package com.deblox.dockermod.base.docker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DiskUsage;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A daemon that is older than the API version of a client. A daemon ignores the options
 * that it does not know, and some requests would then do something else than the client
 * wants. This class does what a newer daemon would do, or refuses.
 *
 * @param daemon the daemon, which gets the requests in its newest version
 * @param requested the version of the client
 */
record OlderDaemon(NodeName node, Engine daemon, ApiVersion newest, ApiVersion requested) implements Engine {

	/** The first version whose prune keeps named volumes. */
	private static final ApiVersion VOLUME_PRUNE = new ApiVersion(1, 42);

	private static final ApiVersion RESERVED_SPACE = new ApiVersion(1, 48);

	private static final ApiVersion PLATFORMS = new ApiVersion(1, 50);

	private static final int CREATED = 201;

	@Override
	public EngineResponse execute(EngineRequest request) {
		List<String> segments = request.path().segments();
		String operation = request.method() + " " + segments.getFirst() + "/" + segments.getLast();
		if (operation.equals("POST containers/create") && request.body() != null) {
			return create(request);
		}
		if (operation.equals("POST volumes/prune") && lacks(VOLUME_PRUNE)) {
			return pruneVolumes(request);
		}
		if (operation.equals("POST build/prune") && lacks(RESERVED_SPACE)) {
			String reserved = request.path().parameter("reserved-space");
			return this.daemon.execute(request.withPath(request.path().with("keep-storage", reserved)));
		}
		if (operation.equals("GET system/df") && lacks(DiskUsage.SUMS)) {
			return diskUsage(request);
		}
		if (request.method().equals("DELETE") && segments.getFirst().equals("images") && lacks(PLATFORMS)
				&& request.path().parameter("platforms") != null) {
			return refuse("cannot remove single platforms of an image", PLATFORMS);
		}
		return this.daemon.execute(request);
	}

	/** Whether the client knows a feature that the daemon lacks. */
	private boolean lacks(ApiVersion since) {
		return this.newest.compareTo(since) < 0 && this.requested.compareTo(since) >= 0;
	}

	private EngineResponse refuse(String reason, ApiVersion since) {
		return EngineResponse.error(this.node, 400, "The Docker engine of " + this.node + " " + reason
				+ ": this needs API version " + since + ", and it has " + this.newest);
	}

	private EngineResponse create(EngineRequest request) {
		if (!(read(request) instanceof ObjectNode spec)) {
			return this.daemon.execute(request);
		}
		for (JsonNode mount : spec.path("HostConfig").path("Mounts")) {
			MountFeature needed = MountFeature.of(mount);
			if (needed != null && lacks(needed.since())) {
				return refuse(needed.lack(), needed.since());
			}
		}
		if (!lacks(ApiVersion.NETWORKS)
				|| !(spec.at("/NetworkingConfig/EndpointsConfig") instanceof ObjectNode endpoints)) {
			return this.daemon.execute(request);
		}
		String first = spec.path("HostConfig").path("NetworkMode").asString("");
		String address = endpoints.path(first).path("MacAddress").asString("");
		if (!address.isEmpty()) {
			spec.put("MacAddress", address);
		}
		Map<String, JsonNode> others = new LinkedHashMap<>();
		if (endpoints.size() > 1) {
			endpoints.properties().forEach((endpoint) -> others.put(endpoint.getKey(), endpoint.getValue()));
			others.remove(first);
			endpoints.remove(others.keySet());
		}
		EngineResponse created = this.daemon.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
		return (others.isEmpty() || created.status() != CREATED) ? created : connect(created, others, request);
	}

	/** Connects a new container to its other networks, and removes it if that fails. */
	private EngineResponse connect(EngineResponse created, Map<String, JsonNode> networks, EngineRequest request) {
		byte[] body = created.readBody();
		String id = JsonMapper.shared().readTree(body).path("Id").asString("");
		for (Map.Entry<String, JsonNode> network : networks.entrySet()) {
			ObjectNode connect = JsonNodeFactory.instance.objectNode().put("Container", id);
			connect.set("EndpointConfig", network.getValue());
			EngineResponse connected = this.daemon
				.execute(with(request, "POST", DockerPath.of("networks", network.getKey(), "connect"))
					.withBody(JsonMapper.shared().writeValueAsBytes(connect)));
			if (connected.isError()) {
				this.daemon
					.execute(with(request, "DELETE", DockerPath.of("containers", id).with("force", 1).with("v", 1)))
					.close();
				return connected;
			}
			connected.close();
		}
		return created.withBody(body);
	}

	private EngineRequest with(EngineRequest request, String method, DockerPath path) {
		return EngineRequest.of(method, path.withVersion(this.newest), request.context(), request.deadline());
	}

	private EngineResponse pruneVolumes(EngineRequest request) {
		DockerFilters filters = DockerFilters.of(request);
		if (filters.remove("all").stream().anyMatch(Set.of("1", "true")::contains)) {
			return this.daemon.execute(filters.write());
		}
		EngineResponse usage = this.daemon.execute(with(request, "GET", DockerPath.of("system", "df")));
		if (usage.isError()) {
			return usage;
		}
		long space = 0;
		ArrayNode removed = JsonNodeFactory.instance.arrayNode();
		// anonymous volumes have no labels here, so a filter for a label selects none
		JsonNode volumes = filters.has("label") ? JsonNodeFactory.instance.arrayNode()
				: JsonMapper.shared().readTree(usage.readBody()).path("Volumes");
		for (JsonNode volume : volumes) {
			if (isUnusedAndAnonymous(volume) && remove(volume, request)) {
				removed.add(volume.path("Name"));
				space += Math.max(0, volume.path("UsageData").path("Size").asLong(0));
			}
		}
		ObjectNode answer = JsonNodeFactory.instance.objectNode();
		answer.set("VolumesDeleted", removed);
		return usage.withBody(JsonMapper.shared().writeValueAsBytes(answer.put("SpaceReclaimed", space)));
	}

	private static boolean isUnusedAndAnonymous(JsonNode volume) {
		return volume.path("UsageData").path("RefCount").asLong(-1) == 0
				&& DockerFormat.isId(volume.path("Name").asString(""));
	}

	/** The daemon refuses if a container has started to use the volume. */
	private boolean remove(JsonNode volume, EngineRequest request) {
		DockerPath path = DockerPath.of("volumes", volume.path("Name").asString(""));
		try (EngineResponse removal = this.daemon.execute(with(request, "DELETE", path))) {
			return !removal.isError();
		}
	}

	private EngineResponse diskUsage(EngineRequest request) {
		EngineResponse response = this.daemon.execute(request);
		if (response.isError()) {
			return response;
		}
		JsonNode usage = JsonMapper.shared().readTree(response.readBody());
		if (usage instanceof ObjectNode answer) {
			DiskUsage.addSums(answer, request.flag("verbose"));
		}
		return response.withBody(JsonMapper.shared().writeValueAsBytes(usage));
	}

	private static @Nullable JsonNode read(EngineRequest request) {
		try {
			return JsonMapper.shared().readTree(request.body());
		}
		catch (JacksonException ex) {
			// the daemon reports the error
			return null;
		}
	}

}
