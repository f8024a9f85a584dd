package com.deblox.dockermod.core.streams;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.StreamedResponse;
import com.deblox.dockermod.server.web.WebSockets;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.http.server.ServletServerHttpResponse;
import org.springframework.web.socket.server.HandshakeHandler;

/**
 * Sends streams to clients: to a WebSocket if the client asks for one, or else as the
 * body of the response. Their number is limited.
 */
public final class ClientStreams {

	static final int MOST = 500;

	private static final Map<String, List<String>> HEADERS = Map.of("Content-Type", List.of("application/x-ndjson"),
			// tells proxies not to buffer the lines
			"X-Accel-Buffering", List.of("no"));

	private final NodeName self;

	private final HandshakeHandler handshake = WebSockets.handshake("dockermod");

	private final PermitPool permits;

	ClientStreams(NodeName self) {
		this.self = self;
		this.permits = new PermitPool(self, "This node sends too many streams", MOST, 50);
	}

	public static boolean isSocket(HttpServletRequest request) {
		return "websocket".equalsIgnoreCase(request.getHeader("Upgrade"));
	}

	/**
	 * Sends lines until they end, or the client leaves. Returns at once.
	 * @param response its response, not yet committed
	 * @param endless whether the lines have no end of their own
	 * @throws IOException if the client has left
	 * @throws ServletException if the connection cannot be detached from the servlet
	 * container
	 */
	public void send(HttpServletRequest request, HttpServletResponse response, boolean endless, Opener lines)
			throws IOException, ServletException {
		if (request.getMethod().equals("HEAD")) {
			response.setContentType("application/x-ndjson");
			return;
		}
		Runnable release = begin(request);
		JsonLines opened;
		try {
			opened = lines.open();
		}
		catch (RuntimeException ex) {
			release.run();
			throw ex;
		}
		if (isSocket(request)) {
			connect(request, response, new LinesSocket(opened), release);
			return;
		}
		StreamedResponse.send(request, response,
				new EngineResponse(this.self, 200, HEADERS, new LinesBody(opened), () -> {
					opened.close();
					release.run();
				}), null, endless);
	}

	/** Connects a client with a WebSocket of its own. */
	public void connect(HttpServletRequest request, HttpServletResponse response, ClientSocket socket)
			throws IOException {
		connect(request, response, socket, begin(request));
	}

	private void connect(HttpServletRequest request, HttpServletResponse response, ClientSocket socket,
			Runnable release) throws IOException {
		socket.register(OpenStreams.of(request), OpenStreams.isStillValid(request), release);
		boolean connected = false;
		try (ServletServerHttpResponse head = new ServletServerHttpResponse(response)) {
			connected = this.handshake.doHandshake(new ServletServerHttpRequest(request), head, socket, Map.of());
			head.flush();
		}
		finally {
			if (!connected) {
				socket.finish();
			}
		}
	}

	private Runnable begin(HttpServletRequest request) {
		return this.permits.acquire(CurrentCaller.of(request))::close;
	}

	int open() {
		return this.permits.used();
	}

	/**
	 * Opens lines of JSON.
	 */
	@FunctionalInterface
	public interface Opener {

		JsonLines open();

	}

}
