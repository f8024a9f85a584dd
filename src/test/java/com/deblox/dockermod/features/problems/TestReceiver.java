package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.TestPorts;
import com.sun.net.httpserver.HttpServer;

/** A chat or a dead man's switch, which refuses the path {@code /gone}. */
final class TestReceiver implements AutoCloseable {

	/** The method, the path and the body of each call. */
	final List<String> calls = new CopyOnWriteArrayList<>();

	private final HttpServer server;

	TestReceiver() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
				0);
		this.server.createContext("/", (exchange) -> {
			String path = exchange.getRequestURI().getPath();
			this.calls.add((exchange.getRequestMethod() + " " + path + " "
					+ new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
				.strip());
			exchange.sendResponseHeaders(path.equals("/gone") ? 404 : 200, -1);
			exchange.close();
		});
		this.server.start();
	}

	String url(String path) {
		return "http://" + this.server.getAddress().getAddress().getHostAddress() + ":"
				+ this.server.getAddress().getPort() + path;
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
