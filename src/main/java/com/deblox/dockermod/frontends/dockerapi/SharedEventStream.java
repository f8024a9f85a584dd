package com.deblox.dockermod.frontends.dockerapi;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The merged events of all registered nodes for all clients with the same filters: one
 * stream from each node, whatever the number of clients. It follows nodes that join, and
 * leaves nodes that are unregistered. {@link HostEvents} adds their losses and returns.
 */
final class SharedEventStream implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(SharedEventStream.class);

	/** More events than can happen while a client reads the past events. */
	private static final int REPLAYED = 1000;

	private final Cluster cluster;

	private final EngineRequest request;

	private final HostEvents hosts;

	private final Clock clock;

	private final Duration retryDelay;

	private final Map<NodeName, NodeEventStream> nodes = new ConcurrentHashMap<>();

	private final Thread watcher = Thread.ofVirtual().name("events-nodes").unstarted(this::watchNodes);

	private volatile boolean closed;

	/** Guards the subscribers and the newest events. */
	private final ReentrantLock lock = new ReentrantLock();

	private final Set<EventSubscriber> subscribers = new LinkedHashSet<>();

	private final Deque<DockerEvent> newest = new ArrayDeque<>();

	/**
	 * Creates a stream that has not started.
	 * @param request the request for each node, without {@code since} and {@code until}
	 * @param retryDelay the time between two attempts to reach a node
	 */
	SharedEventStream(Cluster cluster, Locations locations, EngineRequest request, Clock clock, Duration retryDelay) {
		this.cluster = cluster;
		this.request = request;
		this.hosts = new HostEvents(locations, request, clock, cluster.nodes());
		this.clock = clock;
		this.retryDelay = retryDelay;
	}

	/**
	 * Starts the streams of all nodes.
	 * @param since where the events of a node start, if not now
	 */
	void start(Map<NodeName, Long> since) {
		followNodes(registered(), since);
		this.watcher.start();
	}

	/**
	 * Adds a client. It first gets the newest events of those nodes whose past events it
	 * has read. From a node that is unreachable now, it gets only what happens from now
	 * on.
	 */
	void add(EventSubscriber subscriber) {
		this.lock.lock();
		try {
			for (DockerEvent event : this.newest) {
				if (subscriber.hasStart(event.node())) {
					deliver(event, subscriber);
				}
			}
			this.nodes.forEach((node, stream) -> {
				if (stream.failure() != null) {
					subscriber.startAt(node, DockerEvent.now(this.clock));
				}
			});
			this.subscribers.add(subscriber);
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Removes a client, and returns whether it was the last one. */
	boolean remove(EventSubscriber subscriber) {
		this.lock.lock();
		try {
			this.subscribers.remove(subscriber);
			return this.subscribers.isEmpty();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void deliver(DockerEvent event) {
		this.lock.lock();
		try {
			if (this.newest.size() == REPLAYED) {
				this.newest.remove();
			}
			this.newest.add(event);
			this.subscribers.forEach((subscriber) -> deliver(event, subscriber));
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Another thread disconnects a slow client, since that may block on its connection.
	 */
	private static void deliver(DockerEvent event, EventSubscriber subscriber) {
		if (!subscriber.offer(event)) {
			logger.warn("Disconnected a client of the events: {}", EventSubscriber.TOO_SLOW);
			Thread.ofVirtual().name("events-cut").start(() -> subscriber.cut(EventSubscriber.TOO_SLOW));
		}
	}

	/**
	 * Waits until the stream of each node has started or failed, and returns the current
	 * failures.
	 */
	List<NodeResponse> awaitFailures() {
		List<NodeResponse> failures = new ArrayList<>();
		this.nodes.forEach((node, stream) -> {
			NodeResponse failure = hasStarted(stream) ? stream.failure() : new NodeResponse.Failed(node,
					EngineException.timeout(node, NodeEventStream.START_TIMEOUT, this.request.id()));
			if (failure != null) {
				failures.add(failure);
			}
		});
		return failures;
	}

	private static boolean hasStarted(NodeEventStream stream) {
		try {
			// the request's own deadline expires a moment earlier
			stream.started().get(NodeEventStream.START_TIMEOUT.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS);
			return true;
		}
		catch (TimeoutException | ExecutionException ex) {
			return false;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(null, ex);
		}
	}

	/** Adds an event about some containers, and returns whether the clients want it. */
	boolean announce(List<String> ids, String action) {
		return this.hosts.announce(ids, action, this::deliver);
	}

	int nodeCount() {
		return this.nodes.size();
	}

	private List<Node> registered() {
		return this.cluster.nodes().stream().filter(Node::registered).toList();
	}

	private boolean isFollowed(NodeName node) {
		NodeEventStream stream = this.nodes.get(node);
		return stream != null && stream.failure() == null;
	}

	private void followNodes(List<Node> all, Map<NodeName, Long> since) {
		List<NodeName> registered = all.stream().map(Node::name).toList();
		for (NodeName node : registered) {
			if (!this.nodes.containsKey(node)) {
				NodeEventStream stream = new NodeEventStream(this.cluster, this.request.withNode(node), since.get(node),
						this::deliver, this.clock, this.retryDelay);
				this.nodes.put(node, stream);
				stream.start();
			}
		}
		this.nodes.forEach((node, stream) -> {
			if (!registered.contains(node)) {
				stream.close();
			}
		});
		this.nodes.keySet().retainAll(registered);
	}

	private void watchNodes() {
		try {
			while (!this.closed) {
				Thread.sleep(this.retryDelay);
				List<Node> registered = registered();
				followNodes(registered, Map.of());
				this.hosts.update(registered, this::isFollowed, this::deliver);
			}
		}
		catch (InterruptedException ex) {
			// the stream was closed
		}
		finally {
			if (this.closed) {
				this.nodes.values().forEach(NodeEventStream::close);
			}
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.watcher.interrupt();
		this.nodes.values().forEach(NodeEventStream::close);
	}

}
