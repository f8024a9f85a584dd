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
	 * @param lack what an older node cannot do, as in {@link #older}
	 * @return its response, which is no error. The caller closes it
	 */
	public static EngineResponse send(Engine cluster, NodeName node, EngineRequest request, String lack) {
		EngineResponse response = cluster.execute(request.withNode(node));
		if (response.isError()) {
			response.close();
			throw older(node, lack);
		}
		return response;
	}

	/**
	 * Creates the failure for an older node.
	 * @param lack what it cannot do, such as {@code cannot run compose}
	 */
	public static EngineException older(NodeName node, String lack) {
		return new EngineException(ErrorCode.NOT_SUPPORTED, node,
				node + " has an older version of DockerMod, which " + lack + ": upgrade " + node + " first");
	}

}
