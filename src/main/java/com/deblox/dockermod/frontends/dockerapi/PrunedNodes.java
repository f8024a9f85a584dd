package com.deblox.dockermod.frontends.dockerapi;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.core.routing.Cluster;

/**
 * The nodes that a prune is kept to, by the filter or the parameter {@code node}.
 *
 * @param named the nodes, or none for all registered ones
 * @param request the prune as a daemon understands it
 */
record PrunedNodes(List<NodeName> named, EngineRequest request) {

	private static final String NODE = "node";

	static boolean areNamed(EngineRequest request) {
		return hasFilter(request) || ClusterRequests.namesNode(request);
	}

	private static boolean hasFilter(EngineRequest request) {
		return DaemonJson.readParameter(request, "filters").has(NODE);
	}

	/** Throws an {@link EngineException} if a name is not that of a node. */
	static PrunedNodes of(EngineRequest request, Cluster cluster) {
		List<String> names = new ArrayList<>(request.path().values(NODE));
		EngineRequest plain = request.withPath(request.path().without(NODE));
		if (hasFilter(request)) {
			DockerFilters filters = DockerFilters.of(plain);
			names.addAll(filters.remove(NODE));
			plain = filters.write();
			if (names.isEmpty()) {
				throw new EngineException(ErrorCode.BAD_REQUEST, null,
						"The filter node names no node: write it as in {\"node\": [\"host-a\"]}");
			}
		}
		return new PrunedNodes(names.stream().map((name) -> cluster.node(name).name()).distinct().toList(), plain);
	}

	List<NodeResponse> ask(Cluster cluster, EngineRequest each) {
		return this.named.isEmpty() ? cluster.executeOnAll(each) : cluster.executeOn(this.named, each);
	}

}
