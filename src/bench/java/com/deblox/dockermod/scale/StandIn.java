package com.deblox.dockermod.scale;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The memory of a stand-in for a daemon. It is the truth with which the measurements
 * compare the nodes, and they can change it directly, without the node.
 */
final class StandIn {

	/** The label of one container in a hundred, for short lists. */
	static final String SAMPLE = "sample";

	private static final int RECENT = 100;

	private final String node;

	private final Map<String, StandInContainer> containers = new LinkedHashMap<>();

	private final Map<String, String> idsByName = new HashMap<>();

	private final Deque<String> recent = new ArrayDeque<>();

	private final StandInEvents events = new StandInEvents();

	private volatile Consumer<String> onRequest = (request) -> {
	};

	private volatile Consumer<StandInContainer> onCreate = (container) -> {
	};

	private volatile Duration delay = Duration.ZERO;

	private volatile boolean hangs;

	/** Creates a stand-in whose containers have run for three days. */
	StandIn(String node, int count) {
		this.node = node;
		long created = Instant.now().minus(Duration.ofDays(3)).getEpochSecond();
		for (int i = 0; i < count; i++) {
			Map<String, String> labels = Map.of("com.docker.compose.project", node + "-shop" + i / 10,
					"com.docker.compose.service", "service" + i % 10, SAMPLE, Boolean.toString(i % 100 == 0));
			put(new StandInContainer(StandInContainer.randomId(), node + "-service-" + i, node, "running", labels,
					created));
		}
	}

	String node() {
		return this.node;
	}

	StandInEvents events() {
		return this.events;
	}

	synchronized List<StandInContainer> containers() {
		return List.copyOf(this.containers.values());
	}

	/** The ids of the last changes, the newest first. Removed containers are included. */
	synchronized List<String> recent() {
		return List.copyOf(this.recent);
	}

	synchronized @Nullable StandInContainer byId(String id) {
		return this.containers.get(id);
	}

	/** Finds a container in Docker's order: full id, name, beginning of the id. */
	synchronized @Nullable StandInContainer find(String reference) {
		StandInContainer found = this.containers.get(this.idsByName.getOrDefault(reference, reference));
		return (found != null) ? found
				: this.containers.values()
					.stream()
					.filter((one) -> one.id().startsWith(reference))
					.findAny()
					.orElse(null);
	}

	/** Returns the new container, or {@code null} if the name is taken. */
	synchronized @Nullable StandInContainer create(String name, Map<String, String> labels) {
		if (this.idsByName.containsKey(name)) {
			return null;
		}
		String id = StandInContainer.randomId();
		StandInContainer container = new StandInContainer(id, name.isEmpty() ? "unnamed_" + id.substring(48) : name,
				this.node, "created", labels, Instant.now().getEpochSecond());
		put(container);
		this.onCreate.accept(container);
		report("create", container);
		return container;
	}

	synchronized void setRunning(String id, boolean running) {
		StandInContainer container = this.containers.get(id);
		if (container != null && container.isRunning() != running) {
			put(container.withState(running ? "running" : "exited"));
			report(running ? "start" : "die", container);
		}
	}

	synchronized void remove(String id) {
		setRunning(id, false);
		StandInContainer container = this.containers.remove(id);
		if (container != null) {
			this.idsByName.remove(container.name());
			remember(id);
			report("destroy", container);
		}
	}

	void onCreate(Consumer<StandInContainer> listener) {
		this.onCreate = listener;
	}

	/** The listener gets the method and the target of each request. */
	void onRequest(Consumer<String> listener) {
		this.onRequest = listener;
	}

	void received(String request) {
		this.onRequest.accept(request);
	}

	void setDelay(Duration delay) {
		this.delay = delay;
	}

	void setHanging(boolean hangs) {
		this.hangs = hangs;
	}

	/** Holds a request back while the stand-in hangs or is slow. */
	void awaitTurn() {
		while (this.hangs) {
			Time.pause(Duration.ofMillis(50));
		}
		if (!this.delay.isZero()) {
			Time.pause(this.delay);
		}
	}

	private void put(StandInContainer container) {
		this.containers.put(container.id(), container);
		this.idsByName.put(container.name(), container.id());
		remember(container.id());
	}

	private void remember(String id) {
		this.recent.addFirst(id);
		if (this.recent.size() > RECENT) {
			this.recent.removeLast();
		}
	}

	private void report(String action, StandInContainer container) {
		Map<String, String> attributes = new HashMap<>(container.labels());
		attributes.put("name", container.name());
		attributes.put("image", StandInContainer.IMAGE);
		if (action.equals("die")) {
			attributes.put("exitCode", "0");
		}
		this.events.publish("container", action, container.id(), attributes);
	}

}
