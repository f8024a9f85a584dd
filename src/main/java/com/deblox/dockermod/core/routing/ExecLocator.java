package com.deblox.dockermod.core.routing;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Finds the node of an exec instance. It remembers those that were created through this
 * node, and asks all nodes for the others.
 */
final class ExecLocator {

	private static final int MAX_REMEMBERED = 10_000;

	private final Nodes nodes;

	private final FanOut fanOut;

	private final OperationDeadlines deadlines;

	/** The nodes by {@link #key}. */
	private final Map<String, NodeName> nodesById = Collections.synchronizedMap(new LinkedHashMap<>() {
		@Override
		protected boolean removeEldestEntry(Map.Entry<String, NodeName> eldest) {
			return size() > MAX_REMEMBERED;
		}
	});

	ExecLocator(Nodes nodes, FanOut fanOut, OperationDeadlines deadlines) {
		this.nodes = nodes;
		this.fanOut = fanOut;
		this.deadlines = deadlines;
	}

	/**
	 * Finds the node of the exec instance that a request names.
	 * @throws EngineException if no node has it, or if a node that may have it could not
	 * be asked
	 */
	NodeName locate(EngineRequest request) {
		String id = request.path().segments().get(1);
		NodeName known = this.nodesById.get(key(id, request.caller()));
		return (known != null && this.nodes.find(known) != null) ? known : search(id, request);
	}

	/** A user must not learn the nodes of other users' exec instances. */
	private static String key(String id, Caller caller) {
		return caller.isAdmin() ? id : id + " " + caller.toText();
	}

	private NodeName search(String id, EngineRequest request) {
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("exec", id, "json"), request.context(),
				this.deadlines.quick());
		List<NodeResponse> responses = this.fanOut.find(this.nodes.all().stream().map(Node::name).toList(), inspect,
				request.deadline().isPatient() ? request.deadline() : null);
		for (NodeResponse response : responses) {
			if (response instanceof NodeResponse.Answered found && found.status() == 200) {
				this.nodesById.put(key(id, request.caller()), found.node());
				return found.node();
			}
		}
		String unasked = responses.stream()
			.filter(NodeResponse.Failed.class::isInstance)
			.map(NodeResponse::errorMessage)
			.collect(Collectors.joining("; "));
		if (!unasked.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_ALL_ASKED, null,
					"No such exec instance on the nodes that answered: " + id + ". Not asked, and may have it: "
							+ unasked);
		}
		throw new EngineException(ErrorCode.NOT_FOUND, null, "No such exec instance: " + id);
	}

	/**
	 * Remembers the exec instance that a daemon has just created.
	 * @param response the response to {@code POST /containers/{id}/exec}; it is closed
	 * @return a copy of the response
	 */
	EngineResponse remember(Caller caller, EngineResponse response) {
		NodeResponse.Answered answer = NodeResponse.Answered.of(response);
		String id = answer.createdId();
		if (id != null) {
			this.nodesById.put(key(id, caller), answer.node());
		}
		return answer.toResponse();
	}

}
