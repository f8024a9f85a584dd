package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.RunOnce;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Sends streamed requests and hijacked connections to the daemon. Their number is
 * limited.
 */
final class DaemonStreams implements MeterBinder {

	private final NodeName node;

	private final DockerProperties properties;

	private final StreamTransport transport;

	private final WaitingCalls calls;

	private final Dialer dialer;

	private final Semaphore permits;

	DaemonStreams(NodeName node, DockerProperties properties, StreamTransport transport, WaitingCalls calls) {
		this.node = node;
		this.properties = properties;
		this.transport = transport;
		this.calls = calls;
		this.dialer = properties.dialer();
		this.permits = new Semaphore(properties.maxStreams());
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		int limit = this.properties.maxStreams();
		Gauge.builder("dockermod.engine.streams.open", this.permits, (permits) -> limit - permits.availablePermits())
			.description("Open streams at this host's Docker daemon, for clients of any node")
			.register(registry);
		Gauge.builder("dockermod.engine.streams.limit", () -> limit)
			.description("The limit of streams at this host's Docker daemon (`dockermod.docker.max-streams`)")
			.register(registry);
	}

	EngineResponse execute(EngineRequest request) {
		if (!this.permits.tryAcquire()) {
			throw new EngineException(ErrorCode.BUSY, this.node,
					"Too many streams are open at the Docker engine of " + this.node + ": try again later");
		}
		Runnable release = new RunOnce(this.permits::release);
		Map<String, List<String>> headers = new LinkedHashMap<>();
		headers.put("Host", List.of("docker"));
		headers.putAll(request.headers());
		PendingStream pending = new PendingStream(this.dialer);
		try (WaitingCalls.Call _ = this.calls.add(request, pending::end)) {
			EngineResponse response = this.transport.send(this.node, pending, request.path().toString(), headers,
					request, release);
			this.calls.answered();
			return response;
		}
		catch (StreamTransport.UnsentException ex) {
			throw EngineException.down(this.node, this.properties.host().toString(), ex);
		}
		catch (IOException ex) {
			EngineException reason = pending.reason;
			throw (reason != null) ? reason : EngineException.brokeOff(this.node, ex);
		}
		catch (EngineException ex) {
			release.run();
			throw ex;
		}
	}

	/**
	 * The connection of a stream that waits for the response headers.
	 */
	private static final class PendingStream implements Dialer {

		private final Dialer dialer;

		private volatile @Nullable Connection connection;

		private volatile @Nullable EngineException reason;

		PendingStream(Dialer dialer) {
			this.dialer = dialer;
		}

		@Override
		public Connection dial() throws IOException {
			Connection connection = this.dialer.dial();
			this.connection = connection;
			if (this.reason != null) {
				connection.close();
			}
			return connection;
		}

		/** Closing a connection with TLS sends data, and so may block. */
		void end(EngineException reason) {
			this.reason = reason;
			Connection connection = this.connection;
			if (connection != null) {
				Thread.ofVirtual().name("end-stream").start(() -> close(connection));
			}
		}

		private static void close(Connection connection) {
			try {
				connection.close();
			}
			catch (IOException ex) {
				// the connection is closed in any case
			}
		}

	}

}
