package com.deblox.dockermod.bench;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Objects;

import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection, which is opened again if the server closed it. Blocking I/O
 * without a pool costs the least: the time of the client is part of each measured call,
 * and makes each ratio look better than it is. For one thread.
 */
final class HttpConnection implements Closeable {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

	/** Longer than the largest create takes. */
	private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);

	private final Endpoint endpoint;

	private @Nullable DefaultBHttpClientConnection connection;

	HttpConnection(Endpoint endpoint) {
		this.endpoint = endpoint;
	}

	/** Opens the connection before the clock starts. */
	Socket connect() throws IOException {
		Socket socket = new Socket();
		socket.setTcpNoDelay(true);
		socket.setSoTimeout((int) READ_TIMEOUT.toMillis());
		socket.connect(new InetSocketAddress(this.endpoint.host(), this.endpoint.port()),
				(int) CONNECT_TIMEOUT.toMillis());
		DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(Http1Config.DEFAULT);
		connection.bind(socket);
		this.connection = connection;
		return socket;
	}

	HttpCall.Response exchange(HttpCall call) throws IOException {
		if (this.connection != null) {
			try {
				return exchange(call.request(), this.connection);
			}
			catch (NoHttpResponseException | SocketException ex) {
				// a server may close a connection while it is idle
				close();
			}
		}
		connect();
		return exchange(call.request(), Objects.requireNonNull(this.connection));
	}

	private HttpCall.Response exchange(ClassicHttpRequest request, DefaultBHttpClientConnection connection)
			throws IOException {
		send(request, connection);
		try {
			ClassicHttpResponse response = connection.receiveResponseHeader();
			byte[] body = new byte[0];
			if (MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
				connection.receiveResponseEntity(response);
				body = EntityUtils.toByteArray(response.getEntity(), Integer.MAX_VALUE);
			}
			if (!DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, HttpCoreContext.create())) {
				close();
			}
			return new HttpCall.Response(response.getCode(), body);
		}
		catch (HttpException ex) {
			throw new IOException(ex);
		}
	}

	private static void send(ClassicHttpRequest request, DefaultBHttpClientConnection connection) throws IOException {
		try {
			connection.sendRequestHeader(request);
			if (request.getEntity() != null) {
				connection.sendRequestEntity(request);
			}
			connection.flush();
		}
		catch (HttpException ex) {
			throw new IOException(ex);
		}
	}

	/** Sends a request on a new connection, whose socket then has the raw response. */
	Socket open(HttpCall call) throws IOException {
		Socket socket = connect();
		send(call.request(), Objects.requireNonNull(this.connection));
		return socket;
	}

	@Override
	public void close() throws IOException {
		if (this.connection != null) {
			this.connection.close(CloseMode.IMMEDIATE);
			this.connection = null;
		}
	}

}
