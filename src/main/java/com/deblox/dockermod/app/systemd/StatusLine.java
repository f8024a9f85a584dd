package com.deblox.dockermod.app.systemd;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * The status of this node in one line, for {@code systemctl status}. Reads memory only.
 * Thread-safe.
 */
final class StatusLine implements Supplier<String> {

	private static final int MAX_NAMES = 3;

	private final Nodes nodes;

	private final IdentityGuard identity;

	private final DaemonMonitor engine;

	StatusLine(Nodes nodes, IdentityGuard identity, DaemonMonitor engine) {
		this.nodes = nodes;
		this.identity = identity;
		this.engine = engine;
	}

	@Override
	public String get() {
		try {
			this.identity.check();
		}
		catch (EngineException ex) {
			return String.valueOf(ex.getMessage());
		}
		return "Serving as " + this.nodes.self() + "; " + nodes(this.nodes.allKnown()) + "; " + engine();
	}

	static String nodes(List<Node> nodes) {
		String count = (nodes.size() == 1) ? "1 node" : nodes.size() + " nodes";
		return count + withState(nodes, NodeState.LOST, "lost")
				+ withState(nodes, NodeState.ENGINE_DOWN, "without a Docker engine");
	}

	private static String withState(List<Node> nodes, NodeState state, String what) {
		List<Node> some = nodes.stream().filter((node) -> node.state() == state).toList();
		if (some.isEmpty()) {
			return "";
		}
		String names = some.stream()
			.limit(MAX_NAMES)
			.map((node) -> node.name().value())
			.collect(Collectors.joining(", "));
		return ", " + some.size() + " " + what + " (" + names + ((some.size() > MAX_NAMES) ? ", …" : "") + ")";
	}

	private String engine() {
		DaemonInfo info = this.engine.info();
		if (!this.engine.isUp()) {
			return "this host's Docker engine does not answer";
		}
		return "Docker " + ((info != null) ? info.version() + " " : "") + "answers";
	}

}
