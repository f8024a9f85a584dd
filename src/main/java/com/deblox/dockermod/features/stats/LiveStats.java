package com.deblox.dockermod.features.stats;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.JsonLines;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The stats of containers and nodes for one client. A client that reads slowly gets only
 * the newest ones. Thread-safe.
 */
final class LiveStats implements JsonLines {

	private static final long MILLIS_BETWEEN_ATTEMPTS = 5000;

	private static final long MILLIS_BETWEEN_MESSAGES = 500;

	private final Engine cluster;

	private final RequestContext context;

	private final Function<List<String>, ContainerSelection> finder;

	private final Supplier<Set<NodeName>> nodes;

	private final Map<NodeName, NodeStats> readers = new HashMap<>();

	/** The newest line of each container and node that the client has not read. */
	private final Map<String, String> unread = new LinkedHashMap<>();

	/** The last notice of each node. The client gets each notice once. */
	private final Map<String, String> notices = new HashMap<>();

	private List<StreamedContainer> containers = List.of();

	private boolean closed;

	/**
	 * Starts measuring.
	 * @param finder finds the containers that the client names later, if it has the right
	 * @param nodes the nodes whose load the client wants, at each moment
	 */
	LiveStats(Engine cluster, RequestContext context, Function<List<String>, ContainerSelection> finder,
			ContainerSelection selection, Supplier<Set<NodeName>> nodes) {
		this.cluster = cluster;
		this.context = context;
		this.finder = finder;
		this.nodes = nodes;
		show(selection);
		Thread.ofVirtual().name("stats").start(this::keepReading);
	}

	/** Reconnects to nodes whose stream broke off, and connects to new ones. */
	private synchronized void keepReading() {
		try {
			while (!this.closed) {
				read();
				wait(MILLIS_BETWEEN_ATTEMPTS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private synchronized void show(ContainerSelection selection) {
		this.containers = selection.containers();
		selection.failures()
			.forEach((failure) -> add("notice " + failure.getMessage(),
					new JsonLine().with("notice", failure.getMessage()).line()));
		read();
	}

	/**
	 * Starts a new reader before it closes the old one, so that the daemon's stream of a
	 * container stays open.
	 */
	private synchronized void read() {
		if (this.closed) {
			return;
		}
		Map<NodeName, NodeStats.Wanted> wanted = wanted();
		List<NodeStats> replaced = new ArrayList<>();
		wanted.forEach((node, each) -> {
			NodeStats reader = this.readers.get(node);
			if (reader == null || reader.isEnded() || !reader.wanted().equals(each)) {
				NodeStats next = new NodeStats(node, each, this.cluster, this.context, this::add);
				NodeStats before = this.readers.put(node, next);
				Thread.ofVirtual().name("node-stats").start(next);
				if (before != null) {
					replaced.add(before);
				}
			}
		});
		this.readers.entrySet().removeIf((reader) -> {
			boolean isLeft = !wanted.containsKey(reader.getKey());
			if (isLeft) {
				replaced.add(reader.getValue());
			}
			return isLeft;
		});
		if (!replaced.isEmpty()) {
			Thread.ofVirtual().name("node-stats-end").start(() -> closeLater(replaced));
		}
	}

	private static void closeLater(List<NodeStats> readers) {
		try {
			Thread.sleep(1000);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		readers.forEach(NodeStats::close);
	}

	private Map<NodeName, NodeStats.Wanted> wanted() {
		Map<NodeName, Map<String, StreamedContainer>> byNode = new TreeMap<>();
		this.containers.forEach((container) -> byNode.computeIfAbsent(container.node(), (node) -> new TreeMap<>())
			.put(container.id(), container));
		Set<NodeName> loads = this.nodes.get();
		loads.forEach((node) -> byNode.computeIfAbsent(node, (key) -> new TreeMap<>()));
		Map<NodeName, NodeStats.Wanted> wanted = new TreeMap<>();
		byNode.forEach((node, containers) -> wanted.put(node, new NodeStats.Wanted(containers, loads.contains(node))));
		return wanted;
	}

	private synchronized void add(String key, String line) {
		if (!key.contains("notice") || !line.equals(this.notices.put(key, line))) {
			this.unread.put(key, line);
			notifyAll();
		}
	}

	@Override
	public synchronized @Nullable String next() throws InterruptedException {
		while (this.unread.isEmpty() && !this.closed) {
			wait();
		}
		String lines = String.join("", this.unread.values());
		this.unread.clear();
		return this.closed ? null : lines;
	}

	/** Switches to the containers that the client names. */
	@Override
	public void received(JsonNode message) {
		JsonNode wanted = message.path("containers");
		if (!wanted.isArray() || wanted.size() > ContainerSelection.MOST) {
			throw BadRequests
				.badRequest("A message must be {\"containers\": [ids]}, with at most " + ContainerSelection.MOST);
		}
		show(this.finder
			.apply(wanted.valueStream().map((id) -> id.asString("")).filter((id) -> !id.isEmpty()).toList()));
		try {
			// each message costs new connections; this is the client's own thread
			Thread.sleep(MILLIS_BETWEEN_MESSAGES);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public synchronized void close() {
		if (!this.closed) {
			this.closed = true;
			List<NodeStats> all = List.copyOf(this.readers.values());
			// closing a connection may block
			Thread.ofVirtual().name("node-stats-end").start(() -> all.forEach(NodeStats::close));
			notifyAll();
		}
	}

}
