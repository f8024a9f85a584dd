package com.deblox.dockermod.server.security;

import java.net.InetAddress;
import java.util.Objects;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.server.web.Connectors;
import com.deblox.dockermod.server.web.UnixSocket;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.Service;
import org.apache.catalina.connector.Connector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NestedExceptionUtils;

/**
 * The port with TLS from the cluster's own certificate authority. If another program has
 * the port, the node runs without it. Thread-safe.
 */
public final class TlsPort implements ApplicationListener<WebServerInitializedEvent>, DaemonListener {

	/** The port at which Docker's clients expect TLS. */
	static final int DOCKERS = 2376;

	private static final Logger logger = LoggerFactory.getLogger(TlsPort.class);

	private final @Nullable InetAddress address;

	private final int port;

	private final Supplier<SSLContext> certificate;

	private final UnauthenticatedConnections connections;

	/** A daemon that starts later may need Docker's port, and would fail without it. */
	private boolean awaitsDaemon;

	private @Nullable Service server;

	private boolean tried;

	private volatile boolean open;

	private volatile String problem = "";

	/**
	 * Creates the port.
	 * @param address the address, or {@code null} for all
	 * @param port the port, or 0 for none
	 */
	TlsPort(@Nullable InetAddress address, int port, Supplier<SSLContext> certificate,
			UnauthenticatedConnections connections) {
		this.address = (address != null && !address.isAnyLocalAddress()) ? address : null;
		this.port = port;
		this.certificate = certificate;
		this.connections = connections;
		this.awaitsDaemon = port == DOCKERS;
	}

	/** Returns the port that the settings ask for, or 0 for none. */
	static int wanted(TlsProperties tls, ServerProperties server, boolean hasSecret) {
		Integer port = tls.port();
		if (port == null) {
			InetAddress address = server.getAddress();
			Ssl own = server.getSsl();
			// this port would accept a token without the required client certificate
			boolean needsBoth = own != null && own.isEnabled() && own.getClientAuth() == Ssl.ClientAuth.NEED;
			boolean servesOthers = address == null || !address.isLoopbackAddress();
			return (hasSecret && servesOthers && !needsBoth && !Objects.equals(server.getPort(), DOCKERS)) ? DOCKERS
					: 0;
		}
		if (port != 0 && !hasSecret) {
			throw new WrongSettingException(TlsProperties.PORT + " is " + port + ", but the certificates come from "
					+ "the cluster's secret: set " + SecurityProperties.SECRET_FILE + ", too");
		}
		if (port != 0 && port.equals(server.getPort())) {
			throw new WrongSettingException(
					TlsProperties.PORT + " is " + port + ", and so is server.port: use two different ports");
		}
		return port;
	}

	@Override
	public synchronized void onApplicationEvent(WebServerInitializedEvent event) {
		// the management port has a server of its own
		if (event.getApplicationContext().getServerNamespace() == null
				&& event.getWebServer() instanceof TomcatWebServer tomcat) {
			this.server = tomcat.getTomcat().getService();
			openIfReady();
		}
	}

	@Override
	public synchronized void engineUp(DaemonInfo info) {
		this.awaitsDaemon = false;
		openIfReady();
	}

	@Override
	public void engineDown(String reason) {
		// a daemon that ran without the port does not need it
	}

	private void openIfReady() {
		Service server = this.server;
		if (this.port == 0 || server == null || this.awaitsDaemon || this.tried) {
			return;
		}
		this.tried = true;
		this.problem = open(server, this.address);
		this.open = this.problem.isEmpty();
		if (!this.open) {
			logger.warn("This node {}, so it serves no TLS with the cluster's certificates: set {} to a free port, "
					+ "or to 0 for none", this.problem, TlsProperties.PORT);
			return;
		}
		if (this.address != null && LoopbackPort.needsOwnName(this.address, this.port)) {
			open(server, LoopbackPort.OWN_NAME);
		}
		logger.info("This node serves clients with TLS at port {}", this.port);
	}

	/** Returns the {@link #problem()} at an address. */
	private String open(Service server, @Nullable InetAddress address) {
		Connector connector = Connectors.additional(TlsConnector.class.getName(), "tls-request-");
		if (address != null) {
			connector.setProperty("address", address.getHostAddress());
		}
		connector.setPort(this.port);
		connector.setScheme("https");
		connector.setSecure(true);
		connector.setThrowOnFailure(true);
		((TlsConnector) connector.getProtocolHandler()).use(this.certificate, this.connections);
		try {
			server.addConnector(connector);
			return "";
		}
		catch (IllegalArgumentException ex) {
			remove(server, connector);
			return "cannot open port " + this.port + " (" + NestedExceptionUtils.getMostSpecificCause(ex).getMessage()
					+ ")";
		}
	}

	private static void remove(Service server, Connector connector) {
		server.removeConnector(connector);
		try {
			connector.destroy();
		}
		catch (LifecycleException ex) {
			logger.debug("The connector stays in memory: {}", ex.toString());
		}
	}

	/**
	 * Returns where the client of a request finds this port.
	 * @param request a request to any port of this node
	 * @return {@code https://address:port}, or {@code null} if the port is closed
	 */
	public @Nullable String url(HttpServletRequest request) {
		String host = (this.address != null) ? this.address.getHostAddress()
				: UnixSocket.received(request) ? "localhost" : request.getLocalAddr();
		return this.open ? "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + this.port : null;
	}

	/**
	 * Returns why the port could not be opened, as a sentence without its subject; empty
	 * if there is no problem.
	 */
	public String problem() {
		return this.problem;
	}

}
