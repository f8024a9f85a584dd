package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.PeerStreams;

/**
 * Finds out whether a lost node or its host still answers, and whether this node is the
 * one that is cut off.
 */
public record HostProbes(Nodes nodes, PeerStreams streams) {

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	/** Whether the host of a lost node is certainly on. Blocks briefly. */
	public boolean answers(NodeName node) {
		return ask(node) != FailoverPolicy.Answer.NONE;
	}

	FailoverPolicy.Answer ask(NodeName node) {
		InetSocketAddress address = this.nodes.lastStreamAddress(node);
		if (address == null) {
			return FailoverPolicy.Answer.NONE;
		}
		try (Socket socket = new Socket(Proxy.NO_PROXY)) {
			socket.connect(address, (int) TIMEOUT.toMillis());
		}
		catch (IOException ex) {
			// only a host that is up refuses a connection; a missing route or host throws
			// another exception
			return (ex instanceof ConnectException) ? FailoverPolicy.Answer.HOST : FailoverPolicy.Answer.NONE;
		}
		EngineRequest request = FailoverFilter.request(FailoverFilter.WAITS, Map.of(), TIMEOUT)
			.withStreaming(StreamOptions.ANSWER);
		try {
			this.streams.executeAt(node, address, request, TIMEOUT, TIMEOUT).close();
			return FailoverPolicy.Answer.NODE;
		}
		catch (IOException | EngineException ex) {
			return FailoverPolicy.Answer.HOST;
		}
	}

	FailoverPolicy.Loss loss(NodeName name) {
		Node node = this.nodes.find(name);
		if (node == null) {
			return this.nodes.isGone(name) ? FailoverPolicy.Loss.UNREGISTERED : FailoverPolicy.Loss.PLANNED;
		}
		// a node that is only remembered may still be booting after a stop of all nodes
		return (node.leaving() || this.nodes.isRemembered(name)) ? FailoverPolicy.Loss.PLANNED
				: FailoverPolicy.Loss.SUDDEN;
	}

	/**
	 * Whether more nodes may be on another side of a split than on this one. A node that
	 * has started alone knows the others only from the records.
	 */
	boolean isMinority(Collection<CopyRecord> copies) {
		List<Node> listed = this.nodes.all();
		long missing = Stream
			.concat(listed.stream().map(Node::name).filter((name) -> !this.nodes.isRemembered(name)),
					copies.stream().filter((copy) -> !copy.isEnded()).map(CopyRecord::host))
			.distinct()
			.filter((name) -> this.nodes.member(name) == null && !this.nodes.isForgotten(name) && !isStopped(name))
			.count();
		return listed.stream().filter((node) -> !node.isLost()).count() < missing;
	}

	private boolean isStopped(NodeName name) {
		Node node = this.nodes.find(name);
		return node != null && node.leaving();
	}

	/**
	 * Whether this node's network interface is up. No client could reach a copy on a host
	 * without a link.
	 */
	boolean hasLink() {
		try {
			NetworkInterface link = NetworkInterface.getByInetAddress(this.nodes.ownStreamAddress().getAddress());
			return link != null && link.isUp();
		}
		catch (SocketException ex) {
			return true;
		}
	}

}
