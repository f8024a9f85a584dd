package com.deblox.dockermod.moves;

import java.util.function.Function;

import com.deblox.dockermod.cluster.Node;
import com.deblox.dockermod.cluster.NodeState;
import com.deblox.dockermod.cluster.Nodes;
import com.deblox.dockermod.engine.Engine;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.RequestContext;
import com.deblox.dockermod.recreation.Containers;

/**
 * Opens the hosts of the cluster.
 *
 * @param nodes the nodes
 * @param engines finds the engine of a node
 */
record Hosts(Nodes nodes, Function<NodeName, Engine> engines) {

	Host self(RequestContext context) {
		return open(this.nodes.self(), context);
	}

	Host open(NodeName name, RequestContext context) {
		return open(name, context, () -> {
		});
	}

	/** Opens a host whose long waits also end if {@code check} throws. */
	Host open(NodeName name, RequestContext context, Runnable check) {
		Engine engine = (request) -> this.engines.apply(name).execute(request);
		return new Host(name, engine, new Containers(engine, context), () -> {
			check.run();
			checkUp(name);
		});
	}

	void checkUp(NodeName name) {
		Node node = this.nodes.find(name);
		if (node == null || node.isLost()) {
			throw new EngineException(ErrorCode.NODE_LOST, name, name + " is lost");
		}
		if (node.state() != NodeState.UP) {
			throw new EngineException(ErrorCode.ENGINE_DOWN, name, "The Docker engine of " + name + " is down");
		}
	}

}
