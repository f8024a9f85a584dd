package com.deblox.dockermod.server.web;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.Container;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.Service;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Unix sockets for programs that this node runs on behalf of a user. Each request on such
 * a socket has the rights of this user, whichever headers the program sends or omits.
 */
public final class PrivateSockets implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

	private static final String ATTRIBUTE = PrivateSockets.class.getName();

	private final Marker marker = new Marker();

	PrivateSockets() {
	}

	/**
	 * Returns the caller for whom a program sent a request. Clients cannot forge this.
	 * @return the caller, or {@code null} if the request came through no private socket
	 */
	public static @Nullable Caller callerOf(HttpServletRequest request) {
		return (request.getAttribute(ATTRIBUTE) instanceof PrivateConnector socket) ? socket.caller : null;
	}

	/** Puts the filter of a request's socket, if any, in front of its handler. */
	public static Engine filter(HttpServletRequest request, Engine handler) {
		return (request.getAttribute(ATTRIBUTE) instanceof PrivateConnector socket) ? socket.filter.apply(handler)
				: handler;
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		factory.addEngineValves(this.marker);
	}

	/**
	 * Opens a socket.
	 * @param file the socket, in a folder that only this node's user can enter
	 * @param filter wraps the handler of each request to Docker's API
	 * @return closes the socket
	 */
	public Closeable open(Path file, Caller caller, UnaryOperator<Engine> filter) {
		Connector connector = new PrivateConnector(caller, filter);
		Connectors.configure(connector, "private-socket-");
		connector.setProperty("unixDomainSocketPath", file.toString());
		Service server = Container.getService(this.marker.getContainer());
		server.addConnector(connector);
		return () -> {
			server.removeConnector(connector);
			try {
				connector.destroy();
			}
			catch (LifecycleException ex) {
				throw new IOException(ex);
			}
		};
	}

	private static final class PrivateConnector extends Connector {

		private final Caller caller;

		private final UnaryOperator<Engine> filter;

		PrivateConnector(Caller caller, UnaryOperator<Engine> filter) {
			super(ConnectorProtocol.class.getName());
			this.filter = filter;
			this.caller = caller;
		}

	}

	private static final class Marker extends ValveBase {

		Marker() {
			super(true);
		}

		@Override
		public void invoke(Request request, Response response) throws IOException, ServletException {
			if (request.getConnector() instanceof PrivateConnector connector) {
				request.setAttribute(ATTRIBUTE, connector);
			}
			getNext().invoke(request, response);
		}

	}

}
