package com.deblox.dockermod.server.web;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.HijackedConnection;
import jakarta.servlet.http.WebConnection;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.coyote.http11.upgrade.UpgradeInfo;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays a stream between an engine and a client, after Tomcat has handed the connection
 * over as if it were upgraded. Only then does the node notice at once that the client of
 * a silent stream has left. This is Tomcat's internal upgrade handler: the one of the
 * servlet API cannot close a connection while its client is silent.
 * <p>
 * A virtual thread copies the engine's bytes to the client. Tomcat's threads copy the
 * client's bytes to the engine, as they arrive. Each direction ends the other one by
 * closing what that waits for.
 */
final class Relay implements InternalHttpUpgradeHandler, OpenStream {

	private static final Logger logger = LoggerFactory.getLogger(Relay.class);

	private static final int SMALL = 4 * 1024;

	private static final byte[] LAST_CHUNK = { '0', '\r', '\n', '\r', '\n' };

	private final EngineResponse answer;

	private final boolean chunked;

	private volatile boolean complete;

	/** This node ends the stream, and not the engine. */
	private volatile boolean ending;

	private @Nullable OpenStreams open;

	private volatile BooleanSupplier isStillValid = () -> true;

	private @Nullable SocketWrapperBase<?> client;

	Relay(EngineResponse answer, boolean chunked) {
		this.answer = answer;
		this.chunked = chunked;
	}

	/** Registers the stream until it ends, or its client's credentials are invalid. */
	void register(OpenStreams open, boolean endless, BooleanSupplier isStillValid) {
		this.open = open;
		this.isStillValid = isStillValid;
		open.add(this, endless);
		this.answer.whenClosed(() -> {
			if (!this.ending) {
				open.remove(this);
			}
		});
	}

	@Override
	public boolean isRevoked() {
		return !this.isStillValid.getAsBoolean();
	}

	@Override
	public void end() {
		this.ending = true;
		destroy();
	}

	@Override
	public void cut() {
		destroy();
	}

	@Override
	public void setSocketWrapper(SocketWrapperBase<?> client) {
		this.client = client;
	}

	@Override
	public void init(@Nullable WebConnection unused) {
		SocketWrapperBase<?> client = this.client;
		if (client != null) {
			RelayOutput output = RelayOutput.of(client);
			// the thread that would see the end may be blocked by a client that reads
			// nothing
			this.answer.whenClosed(() -> {
				if (!this.complete && !this.ending) {
					output.cut();
				}
			});
			Thread.ofVirtual().name("relay").start(() -> copyToClient(output));
		}
	}

	private void copyToClient(RelayOutput output) {
		try (this.answer) {
			InputStream in = this.answer.body();
			RelayOutput.Chunk chunk = new RelayOutput.Chunk();
			while (next(chunk, in)) {
				output.write(chunk.out(this.chunked));
			}
			if (this.chunked) {
				output.write(ByteBuffer.wrap(LAST_CHUNK));
			}
			this.complete = true;
		}
		catch (IOException | RuntimeException ex) {
			// the daemon broke off, or the client left: the client sees a cut connection
			logger.debug("A stream of {} broke off: {}", this.answer.node(), ex.toString());
		}
		finally {
			output.close();
			OpenStreams open = this.open;
			if (open != null) {
				open.remove(this);
			}
		}
	}

	private boolean next(RelayOutput.Chunk chunk, InputStream in) throws IOException {
		try {
			return chunk.read(in);
		}
		catch (IOException ex) {
			if (this.ending) {
				return false;
			}
			throw ex;
		}
	}

	@Override
	public SocketState upgradeDispatch(SocketEvent event) {
		SocketWrapperBase<?> client = this.client;
		if (client == null || event != SocketEvent.OPEN_READ) {
			destroy();
			return SocketState.CLOSED;
		}
		try {
			if (copyToEngine(this.answer.hijacked(), client)) {
				return SocketState.UPGRADED;
			}
			// the end of the input stays readable, so Tomcat would call this for ever
			return SocketState.SUSPENDED;
		}
		catch (IOException ex) {
			this.answer.close();
			return SocketState.SUSPENDED;
		}
	}

	/** Returns whether more may come. */
	private boolean copyToEngine(@Nullable HijackedConnection duplex, SocketWrapperBase<?> client) throws IOException {
		byte[] bytes = new byte[SMALL];
		int read = read(client, bytes);
		while (read > 0) {
			if (duplex != null) {
				duplex.output().write(bytes, 0, read);
			}
			read = read(client, bytes);
		}
		if (read < 0 && duplex == null) {
			throw new EOFException("The client left");
		}
		if (read < 0 && duplex != null) {
			duplex.shutdownOutput();
		}
		return read == 0;
	}

	/** Tomcat reports the end with an exception; with TLS, with any IOException. */
	private static int read(SocketWrapperBase<?> client, byte[] bytes) throws IOException {
		try {
			return client.read(false, bytes, 0, bytes.length);
		}
		catch (EOFException ex) {
			return -1;
		}
		catch (IOException ex) {
			if (client.getSocket() instanceof SecureNioChannel channel && channel.getSslEngine().isInboundDone()) {
				return -1;
			}
			throw ex;
		}
	}

	@Override
	public void destroy() {
		this.answer.close();
	}

	@Override
	public void pause() {
		// streams go on until the server stops
	}

	@Override
	public void timeoutAsync(long now) {
		// a stream may be silent without a limit
	}

	@Override
	public boolean hasAsyncIO() {
		return false;
	}

	@Override
	public void setSslSupport(SSLSupport sslSupport) {
		// the relay needs nothing of it
	}

	@Override
	public @Nullable UpgradeInfo getUpgradeInfo() {
		return null;
	}

}
