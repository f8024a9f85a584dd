package com.deblox.dockermod.core.routing;

import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.NodePool;
import com.deblox.dockermod.server.security.RoleRights;

/**
 * Registers and drains nodes, if the caller has the right to. Every node sees a change at
 * once.
 */
public final class NodeAdministration {

	private final NodePool pool;

	private final RoleRights rights;

	private volatile Consumer<String> beforeUnregister = (node) -> {
	};

	NodeAdministration(NodePool pool, RoleRights rights) {
		this.pool = pool;
		this.rights = rights;
	}

	/**
	 * Sets a step that runs while the index still has what a lost node had. It can block.
	 */
	public void beforeUnregister(Consumer<String> step) {
		this.beforeUnregister = step;
	}

	/**
	 * Puts a node back into the pool.
	 * @param node the node's name, which need not be valid
	 */
	public void register(String node, RequestContext context) {
		this.rights.checkAdministration(context, "register a node");
		this.pool.register(node);
	}

	/**
	 * Takes a node out of the pool: it gets no new containers, and is left out of
	 * cluster-wide responses.
	 * @param node the node's name, which need not be valid
	 */
	public void unregister(String node, RequestContext context) {
		this.rights.checkAdministration(context, "unregister a node");
		this.beforeUnregister.accept(node);
		this.pool.unregister(node);
	}

	/**
	 * Drains a node: it gets no new containers.
	 * @param node the node's name, which need not be valid
	 */
	public void drain(String node, RequestContext context) {
		this.rights.checkAdministration(context, "drain a node");
		this.pool.drain(node);
	}

	/**
	 * Ends the draining of a node. This starts no containers.
	 * @param node the node's name, which need not be valid
	 */
	public void undrain(String node, RequestContext context) {
		this.rights.checkAdministration(context, "undrain a node");
		this.pool.undrain(node);
	}

}
