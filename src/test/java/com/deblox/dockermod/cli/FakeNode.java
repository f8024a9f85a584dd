package com.deblox.dockermod.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * An HTTP server on loopback that returns prepared responses, and records requests.
 */
public final class FakeNode implements AutoCloseable {

	private static final String AUTHORITY = "/cluster/authority";

	/** The derivation of a key is slow on purpose. */
	private static final Map<String, String> AUTHORITIES = new ConcurrentHashMap<>();

	public final List<String> requests = new CopyOnWriteArrayList<>();

	public final List<Map<String, List<String>>> headers = new CopyOnWriteArrayList<>();

	private final Map<String, Handler> handlers = new ConcurrentHashMap<>();

	private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

	private final HttpServer server;

	public FakeNode() {
		try {
			this.server = HttpServer
				.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.setExecutor(this.threads);
		this.server.createContext("/", this::handle);
		this.server.start();
	}

	public String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	public FakeNode json(String path, String body) {
		return on(path, (exchange) -> answer(exchange, 200, body));
	}

	public FakeNode error(String path, int status, String body) {
		return on(path, (exchange) -> answer(exchange, status, body));
	}

	/** Serves a description of the API with these members of {@code paths}. */
	public FakeNode routes(String paths) {
		return json("/openapi", "{\"paths\": {" + paths + "}}");
	}

	/** Gives the cluster a name, and a CA that derives from a secret. */
	public FakeNode cluster(String name, String secret) {
		String pem = AUTHORITIES.computeIfAbsent(secret,
				(key) -> Pem.of(List.of(CertificateAuthority.forSites(key).certificate())));
		return on(AUTHORITY, (exchange) -> {
			exchange.getResponseHeaders().set(IntendedCluster.HEADER, name);
			answer(exchange, 200, JsonNodeFactory.instance.objectNode().put("authority", pem).toString());
		});
	}

	public FakeNode on(String path, Handler handler) {
		this.handlers.put(path, handler);
		return this;
	}

	public static void answer(HttpExchange exchange, int status, String body) throws IOException {
		byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
		exchange.sendResponseHeaders(status, (bytes.length > 0) ? bytes.length : -1);
		try (OutputStream out = exchange.getResponseBody()) {
			out.write(bytes);
		}
	}

	private void handle(HttpExchange exchange) throws IOException {
		// each change first asks for the name of the cluster, and a 404 makes the command
		// ask for the routes. Only some tests prepare those
		String path = exchange.getRequestURI().getPath();
		if (!List.of(AUTHORITY, "/openapi").contains(path) || this.handlers.containsKey(path)) {
			this.requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
			this.headers.add(Map.copyOf(exchange.getRequestHeaders()));
		}
		Handler handler = this.handlers.getOrDefault(path,
				(other) -> answer(other, 404, "{\"error\": \"Nothing is here\", \"statusCode\": 404}"));
		try (exchange) {
			handler.handle(exchange);
		}
	}

	@Override
	public void close() {
		this.server.stop(0);
		this.threads.shutdownNow();
	}

	/**
	 * Answers one path.
	 */
	public interface Handler {

		void handle(HttpExchange exchange) throws IOException;

	}

}
