package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

import com.deblox.dockermod.server.web.Connectors;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.connector.Connector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * The second address of a node that serves other hosts at one address: its port on
 * loopback. Programs of this host need no token there, if their user may use Docker. A
 * port that the user configured for loopback still requires a token, because a proxy can
 * pass requests of strangers to it.
 * <p>
 * The node also answers at {@link #OWN_NAME}, as it does at its configured address. A
 * proxy or a tunnel that names the host arrives there, so that address waives no token.
 */
final class LoopbackPort implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

	private static final Logger log = LoggerFactory.getLogger(LoopbackPort.class);

	private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

	/** Debian and Ubuntu map the host's own name to this address. */
	static final InetAddress OWN_NAME = InetAddress.ofLiteral("127.0.1.1");

	private final boolean wanted;

	private final boolean tlsOnly;

	private final UnauthenticatedConnections connections;

	private volatile boolean open;

	/**
	 * Creates the port.
	 * @param wanted whether programs of this host may do without a token
	 * @param tlsOnly whether a plain port must listen nowhere else
	 */
	LoopbackPort(boolean wanted, boolean tlsOnly, UnauthenticatedConnections connections) {
		this.wanted = wanted;
		this.tlsOnly = tlsOnly;
		this.connections = connections;
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		InetAddress address = factory.getAddress();
		int port = factory.getPort();
		boolean isOnlyPort = this.tlsOnly && !Ssl.isEnabled(factory.getSsl());
		if (isOnlyPort) {
			factory.setAddress(LOOPBACK);
		}
		if (address == null || port <= 0) {
			return;
		}
		// a client expects the configured TLS there
		if (!Ssl.isEnabled(factory.getSsl()) && needsOwnName(address, port)) {
			add(factory, OWN_NAME);
		}
		if (!this.wanted || address.isAnyLocalAddress() || address.isLoopbackAddress()) {
			return;
		}
		if (isOnlyPort) {
			this.open = true;
			return;
		}
		if (!isFree(LOOPBACK, port)) {
			log.warn(
					"Another program listens at {}:{}, so this node does not answer there. Programs of this host can "
							+ "use {}:{} with a token, or the node's unix socket",
					LOOPBACK.getHostAddress(), port, address.getHostAddress(), port);
			return;
		}
		add(factory, LOOPBACK);
		this.open = true;
	}

	/** Whether a port at an address lacks {@link #OWN_NAME}, and can have it. */
	static boolean needsOwnName(InetAddress address, int port) {
		return !address.isAnyLocalAddress() && (!address.isLoopbackAddress() || address.equals(LOOPBACK))
				&& isFree(OWN_NAME, port);
	}

	private void add(TomcatServletWebServerFactory factory, InetAddress address) {
		Connector connector = Connectors.additional(CallerConnector.class.getName(), "loopback-handler-");
		connector.setProperty("address", address.getHostAddress());
		connector.setPort(factory.getPort());
		((CallerConnector) connector.getProtocolHandler()).report(this.connections);
		factory.addAdditionalConnectors(connector);
	}

	private static boolean isFree(InetAddress address, int port) {
		try (ServerSocket socket = new ServerSocket()) {
			socket.setReuseAddress(true);
			socket.bind(new InetSocketAddress(address, port));
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	boolean isOpen() {
		return this.open;
	}

	boolean received(HttpServletRequest request) {
		return this.open && LOOPBACK.getHostAddress().equals(request.getLocalAddr());
	}

}
