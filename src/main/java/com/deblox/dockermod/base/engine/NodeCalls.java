package com.deblox.dockermod.base.engine;

/**
 * Calls the {@link NodeEndpoint} of another node. A node that knows a verb reports each
 * failure as an exception, so an error response means that the node lacks the verb.
 */
public final class NodeCalls {

	private NodeCalls() {
	}

	/**
	 * Sends a request to a node.
	 * @return its response, which is no error. The caller closes it
	 */
	public static EngineResponse send(Engine cluster, NodeName node, EngineRequest request) {
		EngineResponse response = cluster.execute(request.withNode(node));
		if (response.isError()) {
			response.close();
			throw older(node);
		}
		return response;
	}

	/** Creates the failure for a node that is too old for a request. */
	public static EngineException older(NodeName node) {
		return new EngineException(ErrorCode.NOT_SUPPORTED, node,
				node + " has an older version of DockerMod, which cannot do this: upgrade " + node + " first");
	}

}
