package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.docker.DescribedEngine;
import com.deblox.dockermod.base.docker.StreamTransports;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineTracing;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.peer.Engines;
import com.deblox.dockermod.cluster.peer.PeerCalls;
import com.deblox.dockermod.cluster.peer.PeerRequestHandler;
import com.deblox.dockermod.cluster.peer.PeerStreamServer;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.deblox.dockermod.cluster.transport.StreamPort;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

import static org.awaitility.Awaitility.await;

/**
 * A node of a test: a real Hazelcast member in this JVM, with a fake daemon.
 */
public final class TestNode implements AutoCloseable {

	static final Duration RETENTION = Duration.ofMinutes(10);

	public final FakeEngine engine;

	public final DescribedEngine daemon;

	public final HazelcastInstance hazelcast;

	public final TaskHandlers handlers;

	public final Nodes nodes;

	public final NodePool pool;

	public final HostNotices notices;

	public final IdentityGuard identity;

	public final Engines engines;

	final MirroredMap<NodeRecord> records;

	final MirroredMap<PoolEntry> poolEntries;

	final LostNodes lostNodes;

	public final Membership membership;

	public final PeerCalls calls;

	public final PeerRequestHandler handler;

	final DaemonMonitor monitor;

	private final DeadlineWatch watch = new DeadlineWatch();

	private final StreamPort streams;

	TestNode(NodeName name, Clock clock, HazelcastInstance hazelcast) {
		this(name, clock, hazelcast, EngineTracing.NONE);
	}

	private TestNode(NodeName name, Clock clock, HazelcastInstance hazelcast, EngineTracing tracing) {
		this.hazelcast = hazelcast;
		this.handlers = TestTasks.handlers(hazelcast);
		this.engine = new FakeEngine(name.value());
		this.daemon = new DescribedEngine("engine-of-" + hazelcast.getCluster().getLocalMember().getUuid());
		this.records = new MirroredMap<>(hazelcast, "nodes");
		this.poolEntries = new MirroredMap<>(hazelcast, "pool");
		this.nodes = new Nodes(name, this.records, this.poolEntries, RETENTION, clock);
		this.pool = new NodePool(this.nodes, this.records, this.poolEntries, hazelcast, this.handlers);
		this.lostNodes = new LostNodes(this.nodes, this.records, this.pool);
		this.monitor = this.daemon.monitor(clock);
		this.notices = new HostNotices(name, hazelcast, clock);
		this.identity = new IdentityGuard(this.nodes, this.monitor, new HostFile(new DurableFile(null), clock),
				this.notices);
		NodeRecordPublisher publisher = new NodeRecordPublisher(name, "1.2.3", Map.of("zone", name.value()),
				this.monitor, this.identity, this.records, this.lostNodes, hazelcast);
		this.membership = new Membership(hazelcast, this.nodes, publisher, this.notices);
		this.membership.maintain(this.poolEntries, (entry) -> true, this.pool::restore);
		this.membership.maintain(this.records, (node) -> !this.nodes.isForgotten(node));
		this.monitor.addListener(this.membership);
		this.handler = new PeerRequestHandler(name, this.engine, this.identity, this.membership, this.handlers,
				tracing);
		this.calls = new PeerCalls(hazelcast, this.nodes, this.watch);
		this.streams = (StreamPort) Objects.requireNonNull(hazelcast.getUserContext().get(StreamPort.class.getName()));
		this.engines = new Engines(this.nodes, this.engine, this.calls,
				new PeerStreams(this.nodes, hazelcast, StreamTransports.create(), TestMembers.SECRET, this.identity),
				this.identity, tracing);
	}

	/**
	 * Starts a node, and waits until it serves.
	 * @param seed a node to join, or {@code null} to be the first
	 * @param customizers what other packages add to its member
	 */
	public static TestNode start(String name, @Nullable TestNode seed, HazelcastConfigCustomizer... customizers) {
		return start(name, seed, Clock.systemUTC(), customizers);
	}

	/**
	 * Starts a node that never serves.
	 * @param seed a node to join
	 * @param customizers what other packages add to its member
	 */
	public static TestNode startWithoutServing(String name, TestNode seed, HazelcastConfigCustomizer... customizers) {
		return new TestNode(new NodeName(name), Clock.systemUTC(),
				TestMembers.start(name, seed.hazelcast, customizers));
	}

	/**
	 * Starts a node whose calls are recorded, and waits until it serves.
	 * @param seed a node to join, or {@code null} to be the first
	 * @param tracing records them
	 */
	public static TestNode start(String name, @Nullable TestNode seed, EngineTracing tracing) {
		return start(name, seed, Clock.systemUTC(), tracing);
	}

	static TestNode start(String name, @Nullable TestNode seed, Clock clock, HazelcastConfigCustomizer... customizers) {
		return start(name, seed, clock, EngineTracing.NONE, customizers);
	}

	private static TestNode start(String name, @Nullable TestNode seed, Clock clock, EngineTracing tracing,
			HazelcastConfigCustomizer... customizers) {
		TestNode node = new TestNode(new NodeName(name), clock,
				TestMembers.start(name, (seed != null) ? seed.hazelcast : null, customizers), tracing);
		node.serve();
		await().until(() -> node.sees(name, NodeState.UP));
		if (seed != null) {
			await().until(() -> seed.sees(name, NodeState.UP));
		}
		return node;
	}

	void serve() {
		this.handler.start();
		this.streams.serve(new PeerStreamServer(this.handler)::serve);
		DescribedEngine.watch(this.monitor);
		this.membership.start();
		this.membership.publishPort(8080);
	}

	/** Whether this node sees a node in a state. */
	public boolean sees(String name, NodeState state) {
		Node node = this.nodes.find(new NodeName(name));
		return node != null && node.state() == state;
	}

	public Engine engineOf(String name) {
		return this.engines.of(new NodeName(name));
	}

	/** Stops without telling the other nodes. */
	public void kill() {
		stop();
		this.hazelcast.getLifecycleService().terminate();
	}

	private void stop() {
		this.watch.close();
		this.monitor.close();
		this.membership.close();
		try {
			this.streams.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		kill();
	}

}
