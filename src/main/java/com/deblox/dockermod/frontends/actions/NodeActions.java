package com.deblox.dockermod.frontends.actions;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.NodeLoad;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NodeJson;
import com.deblox.dockermod.server.rest.StrictJson;

/**
 * The actions that list, register and unregister nodes.
 */
final class NodeActions {

	private final Cluster cluster;

	private final Function<NodeName, NodeLoad> loads;

	private final BiConsumer<String, RequestContext> register;

	private final BiConsumer<String, RequestContext> unregister;

	NodeActions(Cluster cluster, Function<NodeName, NodeLoad> loads, BiConsumer<String, RequestContext> register,
			BiConsumer<String, RequestContext> unregister) {
		this.cluster = cluster;
		this.loads = loads;
		this.register = register;
		this.unregister = unregister;
	}

	ActionResult list(ActionRequest request) {
		List<NodeJson> nodes = this.cluster.knownNodes()
			.stream()
			.map((node) -> NodeJson.of(node, this.loads.apply(node.name()), request.context().caller()))
			.toList();
		return new ActionResult(200, StrictJson.write(Map.of("nodes", nodes)));
	}

	ActionResult register(ActionRequest request) {
		return change(request, this.register);
	}

	ActionResult unregister(ActionRequest request) {
		return change(request, this.unregister);
	}

	private ActionResult change(ActionRequest request, BiConsumer<String, RequestContext> change) {
		NodeName node = this.cluster.node(request.requiredText("hostname")).name();
		change.accept(node.value(), request.context());
		return ActionResult.empty(node);
	}

}
