package com.deblox.dockermod.frontends.dockerapi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes networks from nodes that were unavailable when a client removed the networks:
 * as soon as a node is back, or its daemon answers. Otherwise, the cluster would have two
 * networks of one name after a client has created the network again. This is best effort:
 * pending removals are lost when this process exits.
 */
final class PendingNetworkRemovals {

	private static final Logger logger = LoggerFactory.getLogger(PendingNetworkRemovals.class);

	/** Each waits on a virtual thread. */
	private final PermitPool permits = new PermitPool(null, "Too many removals wait for their nodes", 1000, 100);

	private final ClusterRequests requests;

	private final Duration interval;

	PendingNetworkRemovals(ClusterRequests requests, Duration interval) {
		this.requests = requests;
		this.interval = interval;
	}

	/**
	 * Removes a network later.
	 * @param id its id in the cluster, which no other network ever gets
	 * @param nodes the nodes that can still have it
	 */
	void add(String id, List<NodeName> nodes, EngineRequest request) {
		if (nodes.isEmpty()) {
			return;
		}
		Thread.ofVirtual().name("late-removal").start(() -> {
			try (PermitPool.Permit _ = this.permits.acquire(request.caller())) {
				run(id, nodes, request);
			}
			catch (InterruptedException | RuntimeException ex) {
				logger.debug("The network {} stays on a node that was missing: {}", id, ex.toString());
			}
		});
	}

	private void run(String id, List<NodeName> nodes, EngineRequest request) throws InterruptedException {
		List<NodeName> pending = new ArrayList<>(nodes);
		while (!pending.isEmpty()) {
			Thread.sleep(this.interval);
			List<Node> known = this.requests.cluster().nodes();
			pending.removeIf((node) -> known.stream().noneMatch((other) -> other.name().equals(node)));
			List<NodeName> back = known.stream()
				.filter((node) -> node.state() == NodeState.UP && pending.contains(node.name()))
				.map(Node::name)
				.toList();
			for (NodeResponse response : back.isEmpty() ? List.<NodeResponse>of() : this.requests.cluster()
				.executeOn(back, this.requests.create("DELETE", NetworkNames.path(id), request))) {
				if (response instanceof NodeResponse.Answered answered) {
					pending.remove(answered.node());
				}
			}
		}
	}

}
