package com.deblox.dockermod.core.routing;

import java.util.List;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;

/**
 * The cluster as the front ends see it: one engine, and the nodes behind it. Every
 * request is checked against the rights of its caller.
 */
public interface Cluster extends Engine {

	/** The node of this process. */
	NodeName self();

	/**
	 * Returns the nodes that requests ask or miss, sorted by name. A lost one is among
	 * them for the time of its retention.
	 */
	List<Node> nodes();

	/** Also returns the nodes that have been lost for longer. People see this list. */
	default List<Node> knownNodes() {
		return nodes();
	}

	/**
	 * Finds a node.
	 * @param name the name, as a client wrote it
	 * @throws com.deblox.dockermod.base.engine.EngineException if there is no such node;
	 * the message lists all nodes
	 */
	Node node(String name);

	/**
	 * Sends the same request to several nodes at once.
	 * @param request the request; its deadline applies to each node
	 * @return one response for each node, in the order of the nodes
	 */
	List<NodeResponse> executeOn(List<NodeName> nodes, EngineRequest request);

	/**
	 * Sends the same request to all registered nodes at once.
	 * @param request the request; its deadline applies to each node
	 * @return one response for each node, sorted by name
	 */
	List<NodeResponse> executeOnAll(EngineRequest request);

	/**
	 * Like {@link #executeOnAll}, for JSON arrays that may be too long for the memory.
	 * @return the lists, which the caller closes
	 * @throws com.deblox.dockermod.base.engine.EngineException if this node has no room
	 * for them
	 */
	NodeLists listOnAll(EngineRequest request);

}
