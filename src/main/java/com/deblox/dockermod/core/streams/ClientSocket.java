package com.deblox.dockermod.core.streams;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.tasks.RunOnce;
import com.deblox.dockermod.server.web.OpenStream;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.WebSockets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PingMessage;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The WebSocket of one client. It pings the client, and ends when the client is silent,
 * reads nothing, or has lost its credentials. Any thread may send.
 */
public abstract class ClientSocket extends AbstractWebSocketHandler implements OpenStream {

	private static final Logger logger = LoggerFactory.getLogger(ClientSocket.class);

	private static final Duration LONGEST_SEND = Duration.ofSeconds(20);

	private static final Duration PING = Duration.ofSeconds(15);

	private static final Duration SILENCE = Duration.ofSeconds(40);

	private static final int LONGEST_TEXT = 64 * 1024;

	private final ReentrantLock sending = new ReentrantLock();

	private final ByteArrayOutputStream text = new ByteArrayOutputStream();

	private final AtomicBoolean closing = new AtomicBoolean();

	private BooleanSupplier isStillValid = () -> true;

	private Runnable closed = () -> {
	};

	private volatile @Nullable WebSocketSession session;

	private volatile boolean over;

	private volatile long heardAt = System.nanoTime();

	private volatile @Nullable Thread pings;

	/**
	 * Registers this connection, before it opens.
	 * @param streams the open streams of this node, or {@code null} for none
	 * @param isStillValid whether the client's credentials are still valid
	 * @param closed runs once when the connection has ended
	 */
	void register(@Nullable OpenStreams streams, BooleanSupplier isStillValid, Runnable closed) {
		this.isStillValid = isStillValid;
		this.closed = new RunOnce(() -> {
			if (streams != null) {
				streams.remove(this);
			}
			closed.run();
		});
		if (streams != null) {
			streams.add(this, true);
		}
	}

	/** The connection is open. This thread must not block. */
	public abstract void opened();

	/** Bytes came from the client. */
	public abstract void received(ByteBuffer bytes) throws IOException;

	/** A text message came from the client. */
	public abstract void received(JsonNode message);

	/** Releases everything. Any thread may call this, and more than once. */
	public abstract void release();

	@Override
	public boolean supportsPartialMessages() {
		return true;
	}

	@Override
	public void afterConnectionEstablished(WebSocketSession session) {
		WebSockets.limitSends(session, LONGEST_SEND);
		this.session = session;
		this.pings = Thread.ofVirtual().name("socket-pings").start(this::ping);
		opened();
	}

	private void ping() {
		try {
			while (!this.over) {
				Thread.sleep(PING);
				if (System.nanoTime() - this.heardAt > SILENCE.toNanos()) {
					close(CloseStatus.SESSION_NOT_RELIABLE);
					return;
				}
				// a message that is on its way keeps the connection open, too
				if (this.sending.tryLock()) {
					try {
						send(new PingMessage());
					}
					finally {
						this.sending.unlock();
					}
				}
			}
		}
		catch (InterruptedException | IOException ex) {
			logger.debug("The client of a stream has left: {}", ex.toString());
		}
	}

	public boolean isOver() {
		return this.over;
	}

	/** Blocks until the client has taken the message, within a limit. */
	public void send(WebSocketMessage<?> message) throws IOException {
		WebSocketSession session = this.session;
		this.sending.lock();
		try {
			if (session == null || this.over) {
				throw new IOException("The connection is closed");
			}
			session.sendMessage(message);
		}
		catch (IllegalStateException ex) {
			throw new IOException("The connection is closed", ex);
		}
		finally {
			this.sending.unlock();
		}
	}

	/**
	 * Closes the connection after the messages that were already sent. The first status
	 * counts, because a thread whose message is refused from then on closes, too.
	 */
	public void close(CloseStatus status) {
		boolean isFirst = !this.closing.getAndSet(true);
		this.over = true;
		WebSocketSession session = this.session;
		try {
			if (isFirst && session != null) {
				session.close(status);
			}
		}
		catch (IOException | IllegalStateException ex) {
			logger.debug("The connection of a stream was closed already: {}", ex.toString());
		}
		finish();
	}

	/** The connection has ended, or never opened. */
	void finish() {
		this.over = true;
		Thread pings = this.pings;
		if (pings != null) {
			pings.interrupt();
		}
		release();
		this.closed.run();
	}

	@Override
	protected void handlePongMessage(WebSocketSession session, PongMessage message) {
		this.heardAt = System.nanoTime();
	}

	@Override
	protected void handleBinaryMessage(WebSocketSession session, BinaryMessage message) {
		if (this.over) {
			return;
		}
		this.heardAt = System.nanoTime();
		try {
			received(message.getPayload());
		}
		catch (IOException ex) {
			logger.debug("A stream takes no more bytes: {}", ex.toString());
		}
		catch (EngineException ex) {
			close(WebSockets.withReason(CloseStatus.BAD_DATA, ex.getMessage()));
		}
	}

	@Override
	protected void handleTextMessage(WebSocketSession session, TextMessage message) {
		if (this.over) {
			// the rest of a message can come long after the close
			return;
		}
		this.heardAt = System.nanoTime();
		this.text.writeBytes(message.asBytes());
		if (this.text.size() > LONGEST_TEXT) {
			close(CloseStatus.TOO_BIG_TO_PROCESS);
		}
		else if (message.isLast()) {
			byte[] bytes = this.text.toByteArray();
			this.text.reset();
			try {
				received(JsonMapper.shared().readTree(bytes));
			}
			catch (JacksonException ex) {
				close(CloseStatus.BAD_DATA.withReason("A text message must be JSON"));
			}
			catch (EngineException ex) {
				close(WebSockets.withReason(CloseStatus.BAD_DATA, ex.getMessage()));
			}
		}
	}

	@Override
	public void handleTransportError(WebSocketSession session, Throwable exception) {
		finish();
	}

	@Override
	public void afterConnectionClosed(WebSocketSession session, CloseStatus status) {
		finish();
	}

	@Override
	public boolean isRevoked() {
		return !this.isStillValid.getAsBoolean();
	}

	@Override
	public void end() {
		close(CloseStatus.GOING_AWAY.withReason("This node is being stopped"));
	}

	@Override
	public void cut() {
		close(CloseStatus.POLICY_VIOLATION.withReason("The credentials of this client are no longer valid"));
	}

}
