package com.deblox.dockermod.frontends.dockerapi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.Operations;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.traffic.Departures;

/**
 * The handler of each operation of the Docker Engine API. Most operations need none of
 * their own: the cluster sends them to the node of their container, or to the node that
 * received the request.
 */
final class RouteTable {

	/** Some requests are only for nodes. */
	private static final Engine HIDDEN = (request) -> {
		throw new EngineException(ErrorCode.NOT_FOUND, null, "page not found");
	};

	private final Map<String, Engine> handlers = new HashMap<>();

	/**
	 * Creates the table.
	 * @param own the operations with a handler of their own, by name
	 * @param cluster handles the others
	 */
	RouteTable(List<Map<String, Engine>> own, Engine cluster) {
		for (Operation operation : Operations.all()) {
			Engine handler = switch (operation.rule()) {
				case "to its node", "to the node that was asked" -> cluster;
				case "refused" -> (request) -> {
					throw SystemRoutes.refused(request.path().segments().getFirst());
				};
				default -> HIDDEN;
			};
			this.handlers.put(operation.name(), handler);
		}
		own.forEach(this.handlers::putAll);
	}

	/**
	 * Creates the table for the whole API.
	 */
	static RouteTable of(ClusterRequests requests, Function<CreateOrder, List<NodeResponse>> creator,
			ImageRoutes images, Locations locations, NetworkSupply networks, SupportedVersions versions,
			Departures departures, ProjectDirectory projects) {
		SystemRoutes system = new SystemRoutes(requests.cluster(), locations, versions);
		Proxies proxies = new Proxies(system.events(), departures);
		departures.addListener(proxies);
		return new RouteTable(List.of(
				new ContainerRoutes(requests, creator, locations, new NetworkNames(requests, networks.use()))
					.handlers(),
				images.handlers(),
				new NetworkRoutes(requests, networks.use(), locations, networks.overlays(), projects).handlers(),
				new VolumeRoutes(requests, locations).handlers(), system.handlers()), requests.cluster())
			.behind(proxies);
	}

	/**
	 * Sends the builds of users to their builders.
	 */
	RouteTable withBuildsOfUsers(Engine builders) {
		for (String operation : List.of("POST /build", "POST /session", "POST /grpc")) {
			this.handlers.computeIfPresent(operation,
					(name, daemon) -> (request) -> (request.caller().isAdmin() ? daemon : builders).execute(request));
		}
		return this;
	}

	RouteTable with(Map<String, Engine> more) {
		this.handlers.putAll(more);
		return this;
	}

	/** Puts a filter in front of the handlers that it concerns. */
	RouteTable behind(EngineFilter filter) {
		for (Operation operation : Operations.all()) {
			if (filter.concerns(operation)) {
				this.handlers.put(operation.name(), filter.before(handler(operation)));
			}
		}
		return this;
	}

	Engine handler(Operation operation) {
		return this.handlers.getOrDefault(operation.name(), HIDDEN);
	}

}
