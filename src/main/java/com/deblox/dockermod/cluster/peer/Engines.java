package com.deblox.dockermod.cluster.peer;

import java.time.Duration;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.EngineTracing;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Provides the {@link Engine} of each node: this host's daemon, or that of a peer.
 */
public final class Engines {

	private final Nodes nodes;

	private final Engine local;

	private final PeerCalls calls;

	private final PeerStreams streams;

	private final IdentityGuard identity;

	private final EngineTracing tracing;

	public Engines(Nodes nodes, Engine local, PeerCalls calls, PeerStreams streams, IdentityGuard identity,
			EngineTracing tracing) {
		this.nodes = nodes;
		this.local = tracing.trace(EngineTracing.Role.DAEMON, nodes.self(), local);
		this.calls = calls;
		this.streams = streams;
		this.identity = identity;
		this.tracing = tracing;
	}

	/**
	 * Gets the engine of a node.
	 * @throws EngineException if there is no such node
	 */
	public Engine of(NodeName node) {
		if (node.equals(this.nodes.self())) {
			return this.local;
		}
		return this.tracing.trace(EngineTracing.Role.PEER, node, new PeerEngine(this.nodes.get(node)));
	}

	/**
	 * Returns the time that the daemon of a node has lately needed to list all its
	 * containers.
	 */
	public Duration listTime(NodeName name) {
		Node node = this.nodes.find(name);
		return (node != null) ? node.tracking().listTime() : Duration.ZERO;
	}

	/** Runs each request on the peer's own engine, unless this node does not serve. */
	private final class PeerEngine implements Engine {

		private final Node node;

		PeerEngine(Node node) {
			this.node = node;
		}

		@Override
		public EngineResponse execute(EngineRequest request) {
			Engines.this.identity.check();
			if (request.streaming() != null) {
				return Engines.this.streams.execute(this.node, request);
			}
			return Engines.this.calls.call(this.node, request).toResponse(this.node.name());
		}

	}

}
