package com.deblox.dockermod.frontends.actions;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.NodeLoad;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.provisioning.CreatePreview;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.RoutingFixtures;
import com.deblox.dockermod.core.templates.Templates;
import com.deblox.dockermod.features.moves.MoveActions;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.RoleRights;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.mockito.Mockito.mock;

/**
 * The actions on a fake cluster.
 */
public final class ActionFixtures {

	static final RequestId ID = new RequestId("0123456789abcdef0123456789abcdef");

	static final RequestContext CONTEXT = new RequestContext(Caller.TOKEN, ID);

	static final NodeName NODE1 = new NodeName("node1");

	static final NodeName NODE2 = new NodeName("node2");

	/** The requests to the engines. */
	final List<EngineRequest> requests = new CopyOnWriteArrayList<>();

	/** The next responses of the engines. Without one, an engine responds with 204. */
	final Deque<Engine> responses = new ConcurrentLinkedDeque<>();

	/** The orders for new containers. */
	final List<CreateOrder> orders = new ArrayList<>();

	/** The responses to each order. */
	List<NodeResponse> creations = List.of();

	/** The registered nodes with a plus, and the unregistered ones with a minus. */
	final List<String> registrations = new ArrayList<>();

	/** What the actions of moves call. */
	Moves moves = mock(Moves.class);

	private final FakeCluster cluster;

	public ActionFixtures() {
		this(NodeFixtures.node(NODE1, NodeState.UP, Instant.EPOCH, true, false, "10.0.0.1:8080", Map.of("zone", "a"),
				new DaemonInfo("id", "28.1", "1.49", "1.24", "node1", 4, 1L << 35, "Linux", "x86_64", "6", "overlay2",
						"linux", Map.of())),
				NodeFixtures.node(NODE2, NodeState.ENGINE_DOWN, Instant.EPOCH, true, true, "10.0.0.2:8080", Map.of(),
						null));
	}

	ActionFixtures(Node... nodes) {
		this.cluster = new FakeCluster(nodes);
		for (Node node : nodes) {
			FakeEngine engine = this.cluster.engine(node.name().value());
			engine.answers((request) -> {
				this.requests.add(request);
				Engine response = this.responses.poll();
				return (response != null) ? response.execute(request) : engine.answer(204, "");
			});
		}
	}

	static NodeResponse.Answered response(NodeName node, int status, String body) {
		return new NodeResponse.Answered(node, status, Map.of("Content-Type", List.of("application/json")),
				body.getBytes(StandardCharsets.UTF_8));
	}

	static NodeResponse.Failed failure(NodeName node, ErrorCode errorCode) {
		return new NodeResponse.Failed(node, new EngineException(errorCode, node, errorCode + " at " + node));
	}

	/** Prepares the next response of an engine. */
	public void respond(int status, String body) {
		this.responses.add((request) -> {
			NodeName node = nodeOf(request);
			return EngineResponse.of(node, status, response(node, status, body).headers(),
					body.getBytes(StandardCharsets.UTF_8));
		});
	}

	private static NodeName nodeOf(EngineRequest request) {
		NodeName node = request.node();
		return (node != null) ? node : NODE1;
	}

	void fail(ErrorCode errorCode) {
		this.responses.add((request) -> {
			throw failure(nodeOf(request), errorCode).failure();
		});
	}

	public static Set<String> names() {
		return new ActionFixtures().table(1).actions().keySet();
	}

	ActionTable table(int maxInstances) {
		OperationDeadlines deadlines = RoutingFixtures.deadlines();
		return new ActionTable(creates(maxInstances), new ContainerActions(this.cluster, deadlines, this::update),
				new LogsAction(this.cluster, deadlines), new ListActions(this.cluster, deadlines),
				new ImageActions(this.cluster, deadlines, (name, caller) -> name),
				new NodeActions(this.cluster, (node) -> new NodeLoad(5, 3),
						(node, context) -> this.registrations.add("+" + node),
						(node, context) -> this.registrations.add("-" + node)),
				new MoveActions(this.moves));
	}

	private NodeResponse update(DockerPath container, ObjectNode change, @Nullable String registryAuth,
			RequestContext context) {
		return NodeResponse.Answered
			.of(this.cluster.execute(EngineRequest.of("POST", container, context, RoutingFixtures.deadlines().waiting())
				.withBody(JsonMapper.shared().writeValueAsBytes(change))));
	}

	private CreateActions creates(int maxInstances) {
		return new CreateActions(this.cluster, (order) -> {
			this.orders.add(order);
			return this.creations;
		}, new Templates(Path.of("templates")), maxInstances, new RoleRights());
	}

	/** Previews the placement of each order in the same way. */
	public PlacementPreview preview(CreatePreview preview) {
		return new PlacementPreview(table(1000), creates(1000), (order) -> preview, new ConcurrencyLimit(1));
	}

	public ActionService service(int limit, Observations observations) {
		return new ActionService(() -> {
		}, table(1000), new ConcurrencyLimit(limit), observations);
	}

	ActionResult execute(String message) {
		return execute(message.getBytes(StandardCharsets.UTF_8), null);
	}

	ActionResult execute(byte[] message, @Nullable ActionAddress address) {
		List<ActionResult> results = new ArrayList<>();
		service(1, new Observations(ObservationRegistry.NOOP)).serve(message,
				new MessageMetadata(address, CONTEXT, "here", "c2VjcmV0"), new ReplyChannel() {

					@Override
					public ActionResult await(Supplier<ActionResult> action) {
						return action.get();
					}

					@Override
					public void send(ActionResult result) {
						results.add(result);
					}

				});
		return results.getFirst();
	}

	static String text(ActionResult result) {
		return new String(result.body(), StandardCharsets.UTF_8);
	}

	static JsonNode json(ActionResult result) {
		return JsonMapper.shared().readTree(result.body());
	}

	/**
	 * Executes a message as the HTTP front end does.
	 * @return the body of the reply
	 */
	public String answerOverHttp(String message) {
		return text(execute(message));
	}

	public List<EngineRequest> asked() {
		return this.requests;
	}

	public void clear() {
		this.requests.clear();
		this.responses.clear();
	}

	/**
	 * Lets the next request wait until it is released, or its thread is interrupted.
	 * @param released ends it
	 * @param interrupted counts an interrupt
	 */
	public void holds(CountDownLatch released, CountDownLatch interrupted) {
		this.responses.add((request) -> {
			try {
				released.await();
			}
			catch (InterruptedException ex) {
				interrupted.countDown();
				throw EngineException.callerLeft(NODE1, ex);
			}
			return EngineResponse.of(NODE1, 200, Map.of("Content-Type", List.of("application/json")),
					"{\"StatusCode\":7}".getBytes(StandardCharsets.UTF_8));
		});
	}

}
