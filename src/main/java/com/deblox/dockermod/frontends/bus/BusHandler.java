package com.deblox.dockermod.frontends.bus;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.server.web.WebSockets;
import org.jspecify.annotations.Nullable;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

/**
 * Handles the WebSocket connections of the message bus on this node. It reads WebSocket
 * messages in parts: a STOMP frame may span several messages, and each connection would
 * need a buffer for whole ones.
 */
final class BusHandler extends AbstractWebSocketHandler {

	/** The handshake stores the authenticated client under this name. */
	static final String CLIENT = BusSession.Client.class.getName();

	private static final String PERMIT = PermitPool.Permit.class.getName();

	private final BusServices services;

	private final PermitPool permits;

	private final Map<String, BusSession> sessions = new ConcurrentHashMap<>();

	private final Semaphore arrivals = new Semaphore(0);

	BusHandler(BusServices services, int maxSessions) {
		this.services = services;
		this.permits = new PermitPool(null, "This node's bus has too many clients", maxSessions, 100);
	}

	/**
	 * Checks that a client can connect. It takes no permit yet, because a handshake can
	 * fail without notice.
	 * @throws EngineException {@code BUSY} if there is no room for it
	 */
	void checkRoom(Caller caller) {
		this.permits.acquire(caller).close();
	}

	int size() {
		return this.sessions.size();
	}

	@Override
	public boolean supportsPartialMessages() {
		return true;
	}

	@Override
	public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
		WebSockets.limitSends(socket, this.services.times().send());
		BusSession.Client client = (BusSession.Client) socket.getAttributes().get(CLIENT);
		if (client == null) {
			throw new IllegalStateException("Nobody was authenticated for this connection");
		}
		try {
			socket.getAttributes().put(PERMIT, this.permits.acquire(client.caller()));
		}
		catch (EngineException ex) {
			// several clients connected at the same moment
			socket.close(CloseStatus.SERVICE_OVERLOAD.withReason("Too many clients"));
			return;
		}
		this.sessions.put(socket.getId(), new BusSession(client, new SendQueue(socket), this.services));
		this.arrivals.release();
	}

	@Override
	protected void handleTextMessage(WebSocketSession socket, TextMessage message) {
		received(socket, ByteBuffer.wrap(message.asBytes()));
	}

	@Override
	protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message) {
		received(socket, message.getPayload());
	}

	private void received(WebSocketSession socket, ByteBuffer piece) {
		BusSession session = find(socket);
		if (session != null) {
			session.received(piece);
		}
	}

	@Override
	protected void handlePongMessage(WebSocketSession socket, PongMessage message) {
		BusSession session = find(socket);
		if (session != null) {
			session.pong();
		}
	}

	private @Nullable BusSession find(WebSocketSession socket) {
		return this.sessions.get(socket.getId());
	}

	@Override
	public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
		if (socket.getAttributes().get(PERMIT) instanceof PermitPool.Permit permit) {
			permit.close();
		}
		BusSession session = this.sessions.remove(socket.getId());
		if (session != null) {
			session.closed();
		}
	}

	/** Waits until a client is connected. Only one thread may call it. */
	void awaitClient() throws InterruptedException {
		this.arrivals.drainPermits();
		while (this.sessions.isEmpty()) {
			this.arrivals.acquire();
		}
	}

	void tick(long now) {
		this.sessions.values().forEach((session) -> session.tick(now));
	}

	void stop() {
		this.sessions.values().forEach(BusSession::stop);
	}

}
