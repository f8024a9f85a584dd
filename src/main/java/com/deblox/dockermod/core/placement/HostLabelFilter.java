package com.deblox.dockermod.core.placement;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the containers of some tools on the node that received the request. Such a tool
 * connects to their ports on the host that it sends its requests to, or reads its files.
 * The tool is recognized by its label.
 */
final class HostLabelFilter implements PlacementFilter {

	private final @Nullable String label;

	private final NodeName node;

	/**
	 * Ties an order with a host label to a node, unless the client has requested one.
	 * @param node the node that the tool is connected to, or the one with the container
	 * that is recreated
	 */
	HostLabelFilter(CreateOrder order, PlacementProperties properties, NodeName node) {
		this.label = (order.node() != null) ? null : properties.findHostLabel(order.request().labels());
		this.node = node;
	}

	/** Differs from the name of the class: it is a label value in the metrics. */
	@Override
	public String name() {
		return "testcontainers";
	}

	@Override
	public @Nullable String refuse(Node node) {
		return (this.label == null || node.name().equals(this.node)) ? null
				: "its label " + this.label + " ties it to " + this.node;
	}

}
