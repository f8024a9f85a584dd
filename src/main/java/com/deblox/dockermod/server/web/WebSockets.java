package com.deblox.dockermod.server.web;

import java.time.Duration;
import java.util.List;

import jakarta.websocket.Session;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketExtension;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.adapter.NativeWebSocketSession;
import org.springframework.web.socket.server.HandshakeHandler;
import org.springframework.web.socket.server.support.AbstractHandshakeHandler;

/**
 * Opens and closes the WebSockets of this node.
 */
public final class WebSockets {

	private static final String SEND_TIMEOUT = "org.apache.tomcat.websocket.BLOCKING_SEND_TIMEOUT";

	private static final String CLOSE_TIMEOUT = "org.apache.tomcat.websocket.ABNORMAL_SESSION_CLOSE_SEND_TIMEOUT";

	/**
	 * How long the status of a failure waits for an earlier message, and for the client.
	 * After Tomcat's 50 ms, a busy node would drop the connection without that status.
	 */
	private static final Duration LONGEST_CLOSE = Duration.ofSeconds(1);

	/** WebSocket allows at most 123 bytes. */
	private static final int LONGEST_REASON = 120;

	private WebSockets() {
	}

	/**
	 * Creates the handler that makes a request a WebSocket connection. It allows no
	 * compression, which would cost some hundred kilobytes for each open connection.
	 * @param protocols the protocols that a client can choose
	 */
	public static HandshakeHandler handshake(String... protocols) {
		return new Handshake(protocols);
	}

	/**
	 * Limits the time in which a client must take a message, or the status of a close.
	 */
	public static void limitSends(WebSocketSession socket, Duration limit) {
		Session tomcatSession = ((NativeWebSocketSession) socket).getNativeSession(Session.class);
		if (tomcatSession != null) {
			tomcatSession.getUserProperties().put(SEND_TIMEOUT, limit.toMillis());
			tomcatSession.getUserProperties().put(CLOSE_TIMEOUT, LONGEST_CLOSE.toMillis());
		}
	}

	/**
	 * Adds as much of a reason to a close status as WebSocket allows.
	 */
	public static CloseStatus withReason(CloseStatus status, String reason) {
		String ascii = reason.replaceAll("[^ -~]", "?");
		String shortened = (ascii.length() > LONGEST_REASON) ? ascii.substring(0, LONGEST_REASON) + "..." : ascii;
		return status.withReason(shortened);
	}

	private static final class Handshake extends AbstractHandshakeHandler {

		Handshake(String... protocols) {
			setSupportedProtocols(protocols);
		}

		@Override
		protected List<WebSocketExtension> filterRequestedExtensions(ServerHttpRequest request,
				List<WebSocketExtension> requested, List<WebSocketExtension> supported) {
			return List.of();
		}

	}

}
