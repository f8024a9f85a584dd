package com.deblox.dockermod.features.overlay;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.features.names.Echo;
import com.deblox.dockermod.features.names.NameServer;

/**
 * Calls other hosts: their nodes at the port for streams, and their kernels through the
 * overlays.
 */
record NeighbourClient(PeerStreams streams) implements Neighbour.Transport {

	@Override
	public InputStream follow(NodeName node, InetSocketAddress address, List<String> networks) throws IOException {
		EngineRequest request = EngineRequest
			.of("GET", ReportStream.PATH.with(OverlayHost.NETWORKS, String.join(",", networks)),
					RequestContext.ofNode(), Deadline.untilCallerLeaves())
			.withStreaming(StreamOptions.ANSWER);
		EngineResponse response = this.streams.executeAt(node, address, request, Neighbour.CONNECT_TIME,
				Neighbour.READ_TIME);
		if (response.isError()) {
			response.close();
			throw new IOException("it answered " + response.status());
		}
		return new FilterInputStream(response.body()) {
			@Override
			public void close() {
				response.close();
			}
		};
	}

	@Override
	public int echo(String gateway, int mtu) {
		return Echo.measure(new InetSocketAddress(InetAddress.ofLiteral(gateway), NameServer.PORT), mtu);
	}

	@Override
	public void knock(String container) {
		DroppedPackets.knockAtContainer(container);
	}

	@Override
	public boolean reaches(String gateway, Duration timeout) {
		try (Socket socket = new Socket(Proxy.NO_PROXY)) {
			socket.connect(new InetSocketAddress(InetAddress.ofLiteral(gateway), Neighbour.PROBE_PORT),
					(int) timeout.toMillis());
			return true;
		}
		catch (IOException | IllegalArgumentException ex) {
			// only a host that is up refuses a connection; a missing route or host throws
			// another exception
			return ex instanceof ConnectException;
		}
	}

}
