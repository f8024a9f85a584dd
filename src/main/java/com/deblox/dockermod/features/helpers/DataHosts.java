package com.deblox.dockermod.features.helpers;

import java.util.function.Function;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Creates the {@link DataHost} of any node in the cluster.
 */
public record DataHosts(Nodes nodes, Function<NodeName, Engine> engines) {

	public DataHost self(RequestContext context) {
		return open(this.nodes.self(), context);
	}

	public DataHost open(NodeName name, RequestContext context) {
		return open(name, context, () -> {
		});
	}

	/** Opens a host whose long waits are also aborted if {@code check} throws. */
	public DataHost open(NodeName name, RequestContext context, Runnable check) {
		Engine engine = (request) -> this.engines.apply(name).execute(request);
		EngineClient client = new EngineClient(engine, context, (time) -> {
			check.run();
			Thread.sleep(time);
		});
		return new DataHost(name, client, () -> {
			check.run();
			checkUp(name);
		});
	}

	public void checkUp(NodeName name) {
		Node node = this.nodes.find(name);
		if (node == null || node.isLost()) {
			throw new EngineException(ErrorCode.NODE_LOST, name, name + " is lost");
		}
		if (node.state() != NodeState.UP) {
			throw new EngineException(ErrorCode.ENGINE_DOWN, name, "The Docker engine of " + name + " is down");
		}
	}

}
