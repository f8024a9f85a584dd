package com.deblox.dockermod.core.networks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.IdField;
import com.deblox.dockermod.base.labels.Labels;

/**
 * Gives each network the same id as on all other hosts. Every daemon gives a network an
 * id of its own. The id in the cluster is the label {@link Labels#NETWORK_ID}; a network
 * without this label has an id that follows from its name. This class replaces the ids in
 * requests and responses.
 */
public final class NetworkIdFilter implements EngineFilter {

	private static final IdField OF_CONTAINER = new IdField("NetworkID");

	private static final IdField MODE = new IdField("NetworkMode");

	private static final IdField OF_NETWORK = new IdField("Id");

	private static final String FILTERS = "filters";

	/** No id matches this value of a filter. */
	private static final String NOTHING = "-";

	private final NodeName node;

	private final DaemonNetworks networks;

	public NetworkIdFilter(Engine daemon, NodeName node) {
		this.node = node;
		this.networks = new DaemonNetworks(daemon, node);
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("containers", "networks", "events", "system");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		List<String> segments = request.path().segments();
		boolean reads = request.method().equals("GET");
		return switch (segments.getFirst()) {
			case "containers" -> (segments.getLast().equals("json") && reads)
					? replace(next.execute(inFilter("network", request, this::findContainers)), OF_CONTAINER, request)
					: next.execute(segments.equals(List.of("containers", "create")) ? inBody(request) : request);
			case "networks" -> onNetworks(request, segments, next);
			case "events" -> reads ? events(request, next) : next.execute(request);
			case "system" -> reads ? replace(next.execute(request), OF_CONTAINER, request) : next.execute(request);
			default -> next.execute(request);
		};
	}

	private EngineResponse onNetworks(EngineRequest request, List<String> segments, Engine next) {
		if (segments.size() == 1) {
			return replace(next.execute(inFilter("id", request, this::findNetworks)), OF_NETWORK, request);
		}
		EngineRequest own = request;
		String reference = segments.get(1);
		if (DockerFormat.isIdOrBeginning(reference)) {
			List<String> found = this.networks.find(reference, request);
			if (found.size() != 1) {
				return notOne(reference, found.size());
			}
			List<String> changed = new ArrayList<>(segments);
			changed.set(1, found.getFirst());
			own = request.withPath(new DockerPath(request.path().version(), changed, request.path().query()));
		}
		return replace(next.execute(segments.getLast().equals("connect") ? inBody(own) : own), OF_NETWORK, request);
	}

	/**
	 * The error that a daemon would send. The request must not reach the daemon, whose
	 * own ids could match by chance.
	 */
	private EngineResponse notOne(String reference, int count) {
		String message = (count == 0) ? "network " + reference + " not found"
				: "network " + reference + " is ambiguous (" + count + " matches found based on ID prefix)";
		return EngineResponse.error(this.node, (count == 0) ? 404 : 400, message);
	}

	private EngineResponse replace(EngineResponse response, IdField field, EngineRequest request) {
		if (response.isError() || request.method().equals("HEAD")) {
			return response;
		}
		return IdField.replaceIn(response, request,
				(body) -> field.replace(body, 0, body.length, (id) -> this.networks.idInCluster(id, request)));
	}

	private EngineResponse events(EngineRequest request, Engine next) {
		EngineResponse response = next.execute(inFilter("network", request, this::findContainers));
		if (response.isError()) {
			return response;
		}
		NetworkEvents events = new NetworkEvents(
				(id, name) -> this.networks.idInCluster(id, () -> DaemonNetworks.idOfName(name.get()), request));
		if (request.streaming() == null) {
			byte[] body = response.takeBody();
			events.replace(body, 0, body.length);
			return EngineResponse.of(response.node(), response.status(), response.headers(), body);
		}
		// when a network is removed, the daemon does not tell its label any more
		this.networks.list(request);
		return new EngineResponse(response.node(), response.status(), response.headers(),
				new LineStream(response.body(), events::replace), response::close);
	}

	/** Clients copy the networks of an inspected container into the spec of a new one. */
	private EngineRequest inBody(EngineRequest request) {
		byte[] body = request.body();
		if (body == null) {
			return request;
		}
		byte[] changed = body.clone();
		for (IdField field : List.of(OF_CONTAINER, MODE)) {
			field.replace(changed, 0, changed.length, (id) -> this.networks.idOfDaemon(id, request));
		}
		return request.withBody(changed);
	}

	/** Replaces the values of a filter that can be ids. */
	private EngineRequest inFilter(String name, EngineRequest request,
			BiFunction<String, EngineRequest, List<String>> find) {
		String written = request.path().parameter(FILTERS);
		if (written == null || !written.contains("\"" + name + "\"")) {
			return request;
		}
		DockerFilters filters;
		try {
			filters = DockerFilters.of(request);
		}
		catch (EngineException ex) {
			// the daemon reports the error
			return request;
		}
		return filters.replace(name, (reference) -> DockerFormat.isIdOrBeginning(reference)
				? find.apply(reference, request) : List.of(reference))
			.write();
	}

	/** A daemon compares the filter with names and with id prefixes. */
	private List<String> findContainers(String reference, EngineRequest request) {
		List<String> found = this.networks.find(reference, request);
		return found.isEmpty() ? List.of(reference) : found;
	}

	/** A daemon compares the filter with any part of an id. */
	private List<String> findNetworks(String reference, EngineRequest request) {
		List<String> found = this.networks.list(request)
			.stream()
			.filter((network) -> network.idInCluster().contains(reference))
			.map(DaemonNetworks.Network::id)
			.toList();
		return found.isEmpty() ? List.of(NOTHING) : found;
	}

}
