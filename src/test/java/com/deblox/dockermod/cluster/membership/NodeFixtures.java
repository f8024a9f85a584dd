package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Creates nodes for the tests of other packages.
 */
public final class NodeFixtures {

	private NodeFixtures() {
	}

	/** Creates a node without a version, whose index is not current. */
	public static Node node(NodeName name, NodeState state, Instant since, boolean registered, boolean draining,
			String address, Map<String, String> labels, @Nullable DaemonInfo engine) {
		return new Node(name, state, since, registered, draining, address, labels, engine, "", TrackingStatus.NONE,
				false, "", null, Capability.ALL);
	}

}
