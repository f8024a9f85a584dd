package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.deblox.dockermod.base.tasks.RunOnce;
import com.github.dockerjava.transport.DockerHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * A client of docker-java whose idle connections can be discarded. docker-java can only
 * close all connections of a client, so a new client takes over, and the old one is
 * closed after its last response. Thread-safe.
 */
final class ConnectionPool implements DockerHttpClient {

	private final Supplier<DockerHttpClient> clients;

	private @Nullable SharedClient current;

	ConnectionPool(Supplier<DockerHttpClient> clients) {
		this.clients = clients;
	}

	@Override
	public Response execute(Request request) {
		SharedClient shared = acquire();
		try {
			return new PooledResponse(shared.client.execute(request), new RunOnce(() -> release(shared)));
		}
		catch (RuntimeException ex) {
			release(shared);
			throw ex;
		}
	}

	private synchronized SharedClient acquire() {
		if (this.current == null) {
			this.current = new SharedClient(this.clients.get());
		}
		this.current.users++;
		return this.current;
	}

	private synchronized void release(SharedClient shared) {
		if (--shared.users == 0) {
			try {
				shared.client.close();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	/** Later requests use new connections, and requests under way go on. */
	synchronized void discardConnections() {
		SharedClient old = this.current;
		this.current = null;
		if (old != null) {
			release(old);
		}
	}

	@Override
	public void close() {
		discardConnections();
	}

	private static final class SharedClient {

		private final DockerHttpClient client;

		/** The open responses, and the pool itself while this is its current client. */
		private int users = 1;

		private SharedClient(DockerHttpClient client) {
			this.client = client;
		}

	}

	private record PooledResponse(Response response, Runnable release) implements Response {

		@Override
		public int getStatusCode() {
			return this.response.getStatusCode();
		}

		@Override
		public Map<String, List<String>> getHeaders() {
			return this.response.getHeaders();
		}

		@Override
		public @Nullable String getHeader(String name) {
			return this.response.getHeader(name);
		}

		@Override
		public InputStream getBody() {
			return this.response.getBody();
		}

		@Override
		public void close() {
			this.response.close();
			this.release.run();
		}

	}

}
