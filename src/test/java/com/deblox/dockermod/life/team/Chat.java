package com.deblox.dockermod.life.team;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The receiver of the team's webhook. Thread-safe. */
final class Chat implements AutoCloseable {

	/** The last part of this machine's address in the lab's network. */
	private static final String MACHINE = ".254";

	private final List<JsonNode> announced = new CopyOnWriteArrayList<>();

	private final Map<String, JsonNode> open = new ConcurrentHashMap<>();

	private final Terminal terminal;

	private volatile @Nullable HttpServer server;

	Chat(Terminal terminal) {
		this.terminal = terminal;
	}

	void connect() {
		String address = LabTests.node1.address().replaceFirst("\\.\\d+$", MACHINE);
		try {
			HttpServer started = HttpServer.create(new InetSocketAddress(address, TestPorts.reserve()), 0, "/",
					this::receive);
			started.start();
			this.server = started;
			Dockermod set = this.terminal.run(LabTests.node1,
					"webhook set http://" + address + ":" + started.getAddress().getPort() + "/");
			assertThat(set.status()).as(set.toString()).isZero();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void receive(HttpExchange exchange) throws IOException {
		try (exchange) {
			JsonNode message = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
			this.terminal.note("the chat hears: " + message.path("text").asString(""));
			message.path("ended").forEach((problem) -> this.open.remove(subjectOf(problem)));
			for (JsonNode problem : message.path("begun")) {
				this.announced.add(problem);
				this.open.put(subjectOf(problem), problem);
			}
			exchange.sendResponseHeaders(204, -1);
		}
	}

	private static String subjectOf(JsonNode problem) {
		return String.join("/", problem.path("kind").asString().replaceFirst("node-.*", "node"),
				problem.path("dockerInstance").asString(), problem.path("containerId").asString(""),
				problem.path("project").asString(""));
	}

	/** Returns all problems of which the team has heard. */
	List<JsonNode> announced() {
		return List.copyOf(this.announced);
	}

	/** Returns those of whose end it has not heard. */
	List<JsonNode> open() {
		return List.copyOf(this.open.values());
	}

	@Override
	public void close() {
		HttpServer started = this.server;
		if (started != null) {
			started.stop(0);
		}
	}

}
