package com.deblox.dockermod.server.web;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.EngineResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Request;
import org.apache.coyote.UpgradeToken;
import org.jspecify.annotations.Nullable;

/**
 * Sends an engine's response to the client as it comes, without a time limit.
 */
public final class StreamedResponse {

	private static final int SWITCHING_PROTOCOLS = 101;

	/** Headers that describe the connection to the daemon, not the one to the client. */
	private static final Set<String> CONNECTION_HEADERS = Set.of("connection", "transfer-encoding", "keep-alive",
			"upgrade", "te", "trailer", "proxy-authenticate", "date", "x-dockermod-request-id");

	private StreamedResponse() {
	}

	/** Sends a stream without an end of its own, so that a shutdown may end it. */
	public static void sendEndless(HttpServletRequest request, HttpServletResponse response, EngineResponse answer)
			throws IOException, ServletException {
		send(request, response, answer, null, true);
	}

	/** Sends a stream that ends by itself. */
	public static void send(HttpServletRequest request, HttpServletResponse response, EngineResponse answer)
			throws IOException, ServletException {
		send(request, response, answer, null, false);
	}

	/**
	 * Sends a response as a stream, and returns at once. To Tomcat this is an upgrade,
	 * even if the client sees plain HTTP: see {@link Relay}.
	 * @param response the HTTP response, not yet committed
	 * @param answer the engine's response; is closed when its stream ends
	 * @param upgrade the protocol that the client wants to upgrade to, or {@code null}
	 * @param endless whether the stream has no end of its own, so that a shutdown may end
	 * it
	 * @throws IOException if the client has left
	 * @throws ServletException if the connection cannot be handed over
	 */
	public static void send(HttpServletRequest request, HttpServletResponse response, EngineResponse answer,
			@Nullable String upgrade, boolean endless) throws IOException, ServletException {
		boolean relayed = false;
		try {
			Request connection = CoyoteRequests.of(request);
			if (connection == null) {
				throw new ServletException("This server cannot hand over its connections");
			}
			boolean chunked = answer.hijacked() == null && answer.header("Content-Length") == null
					&& request.getProtocol().equals("HTTP/1.1");
			head(response, answer);
			if (answer.hijacked() != null && upgrade != null) {
				response.setStatus(SWITCHING_PROTOCOLS);
				response.setHeader("Connection", "Upgrade");
				String protocol = answer.header("Upgrade");
				response.setHeader("Upgrade", (protocol != null) ? protocol : upgrade);
			}
			else {
				response.setStatus((answer.hijacked() != null) ? HttpServletResponse.SC_OK : answer.status());
				response.setHeader("Connection", "close");
			}
			if (chunked) {
				response.setHeader("Transfer-Encoding", "chunked");
			}
			Relay relay = new Relay(answer, chunked);
			OpenStreams open = OpenStreams.of(request);
			if (open != null) {
				relay.register(open, endless, OpenStreams.isStillValid(request));
			}
			response.flushBuffer();
			// before the head is sent, Tomcat would refuse this for any status but 101
			connection.action(ActionCode.UPGRADE, new UpgradeToken(relay, null, null, "relay"));
			relayed = true;
		}
		finally {
			if (!relayed) {
				answer.close();
			}
		}
	}

	/**
	 * Copies the status and the headers of an engine's response.
	 */
	public static void head(HttpServletResponse response, EngineResponse answer) {
		response.setStatus(answer.status());
		for (Map.Entry<String, List<String>> header : answer.headers().entrySet()) {
			if (!CONNECTION_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
				for (String value : header.getValue()) {
					response.addHeader(header.getKey(), value);
				}
			}
		}
	}

}
