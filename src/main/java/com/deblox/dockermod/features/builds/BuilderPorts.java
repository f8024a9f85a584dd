package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.linux.FirewallRule;

/**
 * The ports at which this node serves builders, in their network. They come from a fixed
 * range, so that one rule of a firewall can allow them.
 */
final class BuilderPorts {

	static final int FIRST = 5710;

	static final int LAST = 5729;

	static final FirewallRule RULE = FirewallRule.on(FirewallRule.BRIDGES, "tcp", FIRST + "-" + LAST);

	private BuilderPorts() {
	}

	/**
	 * Binds to the first free port, or to any other if the whole range is in use. Linux
	 * gives one port to two sockets until one of them listens, so threads take turns.
	 */
	static synchronized void bind(InetAddress address, Listener listener) throws IOException {
		for (int port = FIRST; port <= LAST; port++) {
			try {
				listener.bind(new InetSocketAddress(address, port));
				return;
			}
			catch (BindException ex) {
				// the next one may be free
			}
		}
		listener.bind(new InetSocketAddress(address, 0));
	}

	static ServerSocket listen(InetAddress address) throws IOException {
		ServerSocket server = new ServerSocket();
		try {
			bind(address, server::bind);
			return server;
		}
		catch (IOException ex) {
			server.close();
			throw ex;
		}
	}

	static EngineException cannotListen(InetAddress address, IOException cause) {
		return new EngineException(ErrorCode.CONFLICT, null, "the node cannot listen at " + address.getHostAddress()
				+ " (" + cause.getMessage() + "): run it in the network of the host", cause);
	}

	/** A server without a port yet. */
	interface Listener {

		void bind(InetSocketAddress address) throws IOException;

	}

}
