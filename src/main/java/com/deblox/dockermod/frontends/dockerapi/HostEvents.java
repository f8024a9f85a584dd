package com.deblox.dockermod.frontends.dockerapi;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.placement.Locations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds an event to a stream of Docker's events when a host is lost or returns, so that a
 * proxy lists the containers again. For one thread at a time.
 * <p>
 * Traefik does that after any {@code health_status}, whose text Docker leaves free. A
 * {@code die} or a {@code start} would be untrue, because the containers may have run all
 * the time. One container stands for its host: Traefik inspects all containers after each
 * event, and an event for each would overflow a client's queue.
 */
final class HostEvents {

	/**
	 * A node that is restarted leaves its containers running, so they keep their routes.
	 */
	static final Duration RESTART_TIME = Duration.ofSeconds(60);

	static final String LEAVING = "health_status: leaving";

	static final String STAYING = "health_status: staying";

	private static final String HEALTH_STATUS = "health_status";

	private static final String LOST = HEALTH_STATUS + ": node-lost";

	private static final String BACK = HEALTH_STATUS + ": node-back";

	private final Locations locations;

	private final Caller caller;

	private final Filter filter;

	private final Clock clock;

	private final Map<NodeName, Presence> known = new HashMap<>();

	/**
	 * Creates the events for one stream.
	 * @param request the request of the stream, with its caller and its filters
	 * @param nodes the nodes at its start
	 */
	HostEvents(Locations locations, EngineRequest request, Clock clock, List<Node> nodes) {
		this.locations = locations;
		this.caller = request.caller();
		this.filter = new Filter(request);
		this.clock = clock;
		nodes.stream().filter(Node::registered).forEach((node) -> this.known.put(node.name(), presence(node, true)));
	}

	/**
	 * Sends an event for each node that was lost or has returned since the last call.
	 * @param nodes the registered nodes
	 * @param isFollowed whether the stream from a node's daemon is open
	 */
	void update(List<Node> nodes, Predicate<NodeName> isFollowed, Consumer<DockerEvent> receiver) {
		Map<NodeName, Presence> earlier = new HashMap<>(this.known);
		this.known.clear();
		for (Node node : nodes) {
			Presence before = earlier.getOrDefault(node.name(), Presence.ABSENT);
			Presence now = presence(node, isFollowed.test(node.name()));
			if (now == Presence.PRESENT && !node.isTracked()) {
				// the index may still lack its containers
				now = before;
			}
			this.known.put(node.name(), now);
			if (now != before && now != Presence.ABSENT) {
				send(node.name(), (now == Presence.LOST) ? LOST : BACK, receiver);
			}
		}
	}

	private Presence presence(Node node, boolean isFollowed) {
		if (node.isLost() && !(node.leaving() && node.since().plus(RESTART_TIME).isAfter(this.clock.instant()))) {
			return Presence.LOST;
		}
		return (node.state() == NodeState.UP && isFollowed) ? Presence.PRESENT : Presence.ABSENT;
	}

	private void send(NodeName node, String action, Consumer<DockerEvent> receiver) {
		ContainerEntry container = this.filter.wants(action) ? this.locations.anyContainer(node, this.caller) : null;
		if (container != null) {
			receiver.accept(event(container, action));
		}
	}

	/**
	 * Sends an event for the first of some containers that the caller sees, and returns
	 * whether it did. Any thread may call this.
	 */
	boolean announce(List<String> ids, String action, Consumer<DockerEvent> receiver) {
		Optional<DockerEvent> event = ids.stream()
			.filter((id) -> this.filter.wants(action))
			.flatMap((id) -> Stream.ofNullable(this.locations.container(id, this.caller)))
			.findFirst()
			.map((container) -> event(container, action));
		event.ifPresent(receiver);
		return event.isPresent();
	}

	private DockerEvent event(ContainerEntry container, String action) {
		long time = DockerEvent.now(this.clock);
		ObjectNode event = JsonNodeFactory.instance.objectNode()
			.put("status", action)
			.put("id", container.id())
			.put("from", container.image())
			.put("Type", "container")
			.put("Action", action);
		event.putObject("Actor")
			.put("ID", container.id())
			.putObject("Attributes")
			.put("image", container.image())
			.put("name", container.name())
			.put(Labels.OMITTED, "labels");
		event.put("scope", "local").put("time", Duration.ofNanos(time).toSeconds()).put("timeNano", time);
		return DockerEvent.of(container.node(), event);
	}

	/**
	 * The filters of a stream. A client that selects containers, as compose does, gets no
	 * such event: the index lacks the labels that its filter needs.
	 */
	record Filter(JsonNode filters) {

		Filter(EngineRequest request) {
			this(DaemonJson.readParameter(request, "filters"));
		}

		boolean wants(String action) {
			Map<String, Set<String>> matching = Map.of("type", Set.of("container"), "scope", Set.of("local"), "event",
					Set.of(HEALTH_STATUS, action));
			return this.filters.properties().stream().allMatch((filter) -> {
				List<String> values = DaemonJson.names(filter.getValue());
				return values.isEmpty()
						|| values.stream().anyMatch(matching.getOrDefault(filter.getKey(), Set.of())::contains);
			});
		}

	}

	/** Whether the lists have the containers of a host. */
	private enum Presence {

		/** They have them. */
		PRESENT,

		/** They lack them, but probably only while the node or its daemon restarts. */
		ABSENT,

		/** They lack them. */
		LOST

	}

}
