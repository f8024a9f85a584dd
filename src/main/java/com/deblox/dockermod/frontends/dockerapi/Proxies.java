package com.deblox.dockermod.frontends.dockerapi;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.traffic.Departures;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets proxies that read this node's API follow a departure. They get an event, list the
 * containers again, and find the health status {@code starting}. Traefik routes only to a
 * container that is healthy or has no status. Thread-safe.
 */
final class Proxies implements EngineFilter, Departures.Listener {

	private static final String EVENTS = "GET /events";

	private static final String LIST = "GET /containers/json";

	/** Some clients refuse a status that Docker does not have. */
	private static final String LEAVING = "starting";

	/** A client that has not listed for this long does not list after events. */
	private static final Duration LATELY = Duration.ofMinutes(5);

	private static final Duration INTERVAL = Duration.ofMillis(50);

	private final MergedEvents events;

	private final Departures departures;

	/** The clients that follow events, by their callers and programs. */
	private final Map<List<String>, Client> clients = new ConcurrentHashMap<>();

	Proxies(MergedEvents events, Departures departures) {
		this.events = events;
		this.departures = departures;
	}

	@Override
	public boolean concerns(Operation operation) {
		return List.of(EVENTS, LIST, "GET /containers/{id}/json").contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		return switch (request.operation().name()) {
			case EVENTS -> follow(request, next.execute(request));
			case LIST -> list(request, next);
			default -> this.departures.isEmpty() ? next.execute(request) : showHealth(next.execute(request));
		};
	}

	private static List<String> key(EngineRequest request) {
		return List.of(request.caller().name(), Objects.toString(request.header("User-Agent"), ""));
	}

	private EngineResponse follow(EngineRequest request, EngineResponse stream) {
		if (stream.bodyInMemory() != null || !new HostEvents.Filter(request).wants(HostEvents.LEAVING)) {
			return stream;
		}
		List<String> key = key(request);
		this.clients.compute(key, (same, known) -> {
			Client client = (known != null) ? known : new Client(request.caller());
			client.streams.incrementAndGet();
			return client;
		});
		stream.whenClosed(() -> this.clients.computeIfPresent(key,
				(same, client) -> (client.streams.decrementAndGet() > 0) ? client : null));
		return stream;
	}

	private EngineResponse list(EngineRequest request, Engine next) {
		Client client = this.clients.isEmpty() ? null : this.clients.get(key(request));
		if (client != null) {
			client.active = Deadline.in(LATELY);
			client.lists.incrementAndGet();
		}
		return next.execute(request);
	}

	private EngineResponse showHealth(EngineResponse response) {
		if (response.status() != 200) {
			return response;
		}
		byte[] body = response.takeBody();
		if (DockerFormat.readLeniently(body) instanceof ObjectNode json
				&& this.departures.has(new ContainerDetails(json).id())) {
			json.withObjectProperty("State").withObjectProperty("Health").put("Status", LEAVING);
			return response.withBody(DaemonJson.write(json));
		}
		return response.withBody(body);
	}

	@Override
	public boolean leaving(List<String> ids) throws InterruptedException {
		Map<Client, Long> expected = new HashMap<>();
		this.clients.values().forEach((client) -> expected.put(client, client.lists.get() + client.streams.get()));
		Set<Caller> told = this.events.announce(ids, HostEvents.LEAVING);
		expected.keySet().removeIf((client) -> !told.contains(client.caller) || client.active.isExpired());
		Deadline deadline = Deadline.in(Departures.PATIENCE);
		while (!expected.isEmpty() && !deadline.isExpired()) {
			Thread.sleep(INTERVAL);
			expected.entrySet()
				.removeIf((one) -> one.getKey().lists.get() >= one.getValue() || one.getKey().streams.get() == 0);
		}
		return !told.isEmpty();
	}

	@Override
	public void staying(List<String> ids) {
		this.events.announce(ids, HostEvents.STAYING);
	}

	/** The programs of one kind and one caller. Each has a stream of its own. */
	private static final class Client {

		private final Caller caller;

		private final AtomicInteger streams = new AtomicInteger();

		private final AtomicLong lists = new AtomicLong();

		private volatile Deadline active = Deadline.in(Duration.ZERO);

		Client(Caller caller) {
			this.caller = caller;
		}

	}

}
