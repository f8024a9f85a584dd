package com.deblox.dockermod.core.routing;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import org.jspecify.annotations.Nullable;

/**
 * A cluster without network and Docker: each node has a {@link FakeEngine}, which records
 * its requests and sends the responses that the test sets. The first node is the one that
 * the clients talk to; it also gets the requests that name no node.
 */
public final class FakeCluster implements Cluster {

	static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

	static final DeadlineWatch WATCH = new DeadlineWatch();

	private final NodeName self;

	private final Map<NodeName, Node> nodes = new ConcurrentSkipListMap<>();

	private final Map<NodeName, FakeEngine> engines = new TreeMap<>();

	private @Nullable ListFanOut lists;

	/** Creates a cluster of registered nodes that are up. */
	public FakeCluster(String... names) {
		this(Stream.of(names).map((name) -> node(name, NodeState.UP)).toArray(Node[]::new));
	}

	public FakeCluster(Node... nodes) {
		this.self = nodes[0].name();
		for (Node node : nodes) {
			this.nodes.put(node.name(), node);
			this.engines.put(node.name(), new FakeEngine(node.name().value()));
		}
	}

	/**
	 * A registered node. The addresses of nodes a, b and c are 10.0.0.1:8080,
	 * 10.0.0.2:8080 and 10.0.0.3:8080.
	 */
	public static Node node(String name, NodeState state) {
		return NodeFixtures.node(new NodeName(name), state, Instant.EPOCH, true, false,
				"10.0.0." + (name.charAt(0) - 'a' + 1) + ":8080", Map.of(),
				new DaemonInfo("engine-" + name, "28", "1.41", "1.12", "", 1, 1, "", "", "", "", "", Map.of()));
	}

	public FakeEngine engine(String node) {
		return engine(new NodeName(node));
	}

	private FakeEngine engine(NodeName node) {
		return Objects.requireNonNull(this.engines.get(node), () -> "There is no node " + node);
	}

	/** Sets the same response for all engines. */
	public void answers(int status, String body) {
		this.engines.values().forEach((engine) -> engine.answers(status, body));
	}

	/**
	 * Asks the engines for lists as a real node does, at the same time.
	 * @param containers the number of containers in the index
	 */
	public void listsInParallel(long containers, Path folder) {
		this.lists = new ListFanOut(new FanOut(this::engine, (node) -> Duration.ZERO, Long.MAX_VALUE),
				(caller, withStopped) -> containers, folder, WATCH);
	}

	/** The node was a member, and the cluster has lost it. */
	public void lose(String node) {
		this.nodes.put(new NodeName(node), node(node, NodeState.LOST));
		engine(node).fails(ErrorCode.NODE_LOST);
	}

	/** The node has stopped in an orderly way. */
	public void stop(String node, Instant time) {
		lose(node);
		this.nodes.computeIfPresent(new NodeName(node),
				(name, lost) -> new Node(name, lost.state(), time, lost.registered(), lost.draining(), lost.address(),
						lost.labels(), lost.engine(), lost.version(), lost.tracking(), true, lost.page(), lost.disk(),
						lost.capabilities()));
	}

	/** The node is a member again. */
	public void returns(String node) {
		this.nodes.put(new NodeName(node), node(node, NodeState.UP));
	}

	/** The node is a member, and the index of its containers is current. */
	public void tracks(String node) {
		Node up = node(node, NodeState.UP);
		TrackingStatus current = new TrackingStatus(Duration.ofSeconds(10), true, null);
		this.nodes.put(up.name(),
				new Node(up.name(), up.state(), up.since(), up.registered(), up.draining(), up.address(), up.labels(),
						up.engine(), up.version(), current, false, up.page(), up.disk(), up.capabilities()));
	}

	@Override
	public NodeName self() {
		return this.self;
	}

	@Override
	public List<Node> nodes() {
		return List.copyOf(this.nodes.values());
	}

	@Override
	public Node node(String name) {
		return nodes().stream()
			.filter((node) -> node.name().value().equals(name))
			.findFirst()
			.orElseThrow(
					() -> new EngineException(ErrorCode.NOT_FOUND, null, "No such node: " + name + ". The nodes are: "
							+ this.nodes.keySet().stream().map(NodeName::value).collect(Collectors.joining(", "))));
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		NodeName node = request.node();
		return engine((node != null) ? node : this.self).execute(request);
	}

	@Override
	public List<NodeResponse> executeOn(List<NodeName> nodes, EngineRequest request) {
		return nodes.stream().map((node) -> executeOn(node, request, NodeResponse.Answered::of)).toList();
	}

	@Override
	public List<NodeResponse> executeOnAll(EngineRequest request) {
		return executeOn(registered(), request);
	}

	@Override
	public NodeLists listOnAll(EngineRequest request) {
		return (this.lists != null) ? this.lists.ask(registered(), request) : NodeLists.receive(TEMPORARY,
				(read) -> registered().stream().map((node) -> executeOn(node, request, read)).toList());
	}

	private List<NodeName> registered() {
		return nodes().stream().filter(Node::registered).map(Node::name).toList();
	}

	private NodeResponse executeOn(NodeName node, EngineRequest request, Function<EngineResponse, NodeResponse> read) {
		try (EngineResponse response = engine(node).execute(request.withNode(node))) {
			return read.apply(
					new EngineResponse(node, response.status(), response.headers(), response.body(), response::close));
		}
		catch (EngineException ex) {
			return new NodeResponse.Failed(node, ex);
		}
	}

}
