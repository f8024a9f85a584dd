package com.deblox.dockermod.core.routing;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;

/**
 * The cluster as one engine. Every front end translates its requests for it.
 * <p>
 * A request that names a container or an exec goes to the node that has it. Any other
 * request goes to the node that it names, or to the engine of this host.
 */
public final class ClusterEngine implements Cluster {

	private static final int ERROR_LIMIT = 64 * 1024;

	private final AccessCheck accessCheck;

	private final Nodes nodes;

	private final Engines engines;

	private final Resolver resolver;

	private final NameClaims names;

	private final ExecLocator execs;

	private final FanOut fanOut;

	private final ListFanOut lists;

	ClusterEngine(AccessCheck accessCheck, Nodes nodes, Engines engines, Resolver resolver, NameClaims names,
			ExecLocator execs, ListFanOut lists) {
		this.accessCheck = accessCheck;
		this.nodes = nodes;
		this.engines = engines;
		this.resolver = resolver;
		this.names = names;
		this.execs = execs;
		this.fanOut = lists.fanOut();
		this.lists = lists;
	}

	@Override
	public NodeName self() {
		return this.nodes.self();
	}

	@Override
	public List<Node> nodes() {
		return this.nodes.all();
	}

	@Override
	public List<Node> knownNodes() {
		return this.nodes.allKnown();
	}

	@Override
	public Node node(String name) {
		return this.nodes.get(name);
	}

	@Override
	public List<NodeResponse> executeOnAll(EngineRequest request) {
		this.accessCheck.check(request);
		return this.fanOut.askNames(registered(), request);
	}

	@Override
	public NodeLists listOnAll(EngineRequest request) {
		this.accessCheck.check(request);
		return this.lists.ask(registered(), request);
	}

	private List<NodeName> registered() {
		return this.nodes.all().stream().filter(Node::registered).map(Node::name).toList();
	}

	@Override
	public List<NodeResponse> executeOn(List<NodeName> nodes, EngineRequest request) {
		this.accessCheck.check(request);
		return this.fanOut.askNames(nodes, request);
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		this.accessCheck.check(request);
		if (request.operation().isOnContainer()) {
			return switch (request.operation().name()) {
				case "POST /containers/{id}/rename" -> this.names.guardRename(request, this::executeOnItsNode);
				case "POST /containers/{id}/exec" -> this.execs.remember(request.caller(), executeOnItsNode(request));
				default -> executeOnItsNode(request);
			};
		}
		if (request.operation().isOnExec()) {
			return execute(this.execs.locate(request), request);
		}
		NodeName node = request.node();
		return execute((node != null) ? node : this.nodes.self(), request);
	}

	private EngineResponse execute(NodeName node, EngineRequest request) {
		EngineResponse response = this.engines.of(node).execute(this.fanOut.withListTime(node, request).withNode(node));
		byte[] body = response.bodyInMemory();
		if (body != null && request.isRead()) {
			AnswerBudget.count(body.length);
		}
		return response;
	}

	private EngineResponse execute(Resolver.Location location, EngineRequest request) {
		return execute(location.node(), request.withPath(request.path().withContainer(location.reference())));
	}

	private EngineResponse executeOnItsNode(EngineRequest request) {
		String reference = request.path().containerReference();
		Resolver.Location location = this.resolver.findInIndex(reference, request.caller());
		if (location != null && !location.isCertain() && isUpload(request) && !exists(location, request)) {
			location = null;
		}
		if (location == null) {
			Resolver.Location found = this.resolver.findOnNodes(reference, request);
			if (found == null) {
				throw Resolver.noSuchContainer(reference);
			}
			return execute(found, request);
		}
		EngineResponse response = execute(location, request);
		return (response.status() != 404 || location.isCertain()) ? response : retryElsewhere(response, request);
	}

	/** An upload can be read once only, so its node must be certain before it begins. */
	private static boolean isUpload(EngineRequest request) {
		return request.streaming() != null && request.streaming().upload() != null;
	}

	private boolean exists(Resolver.Location location, EngineRequest request) {
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("containers", location.reference(), "json"),
				request.context(), request.deadline());
		try (EngineResponse response = execute(location.node(), inspect)) {
			return response.status() != 404;
		}
	}

	/**
	 * The index may be stale: if the daemon does not have the container, another one may.
	 * A 404 can also mean that something in the container is missing.
	 */
	private EngineResponse retryElsewhere(EngineResponse response, EngineRequest request) {
		EngineResponse notFound;
		try (response) {
			notFound = EngineResponse.of(response.node(), response.status(), response.headers(),
					response.readBody(ERROR_LIMIT));
		}
		String message = new String(notFound.readBody(), StandardCharsets.UTF_8).toLowerCase(Locale.ROOT);
		if (!message.contains("no such container")) {
			return notFound;
		}
		Resolver.Location found = this.resolver.findOnNodes(request.path().containerReference(), request);
		return (found != null) ? execute(found, request) : notFound;
	}

}
