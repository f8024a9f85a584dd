package com.deblox.dockermod.base.client;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The client for the requests that a node itself sends to Docker's API. Each method waits
 * for the daemon. If the daemon refuses, it throws a {@link DaemonError}, or what
 * {@link #onRefusal} has set. As in the docker command, a method whose name has no object
 * acts on a container. Code that only forwards or fans out uses {@link EngineRequest}.
 *
 * @param contexts gives each request its caller and id
 * @param deadlines gives each request its deadline
 * @param version the API version, or {@code null} for the daemon's newest
 */
public record EngineClient(Engine engine, Supplier<RequestContext> contexts, Supplier<Deadline> deadlines,
		@Nullable ApiVersion version, Refusal refusal, Sleeper sleeper) {

	/** The parameter of a removal with which the host keeps the log of the container. */
	public static final String KEEP_LOG = "keeplog";

	/**
	 * In later versions, daemons ignore a MAC address in the field where an inspected
	 * container shows it.
	 */
	private static final ApiVersion VERSION = new ApiVersion(1, 51);

	private static final Duration TIME = Duration.ofMinutes(2);

	/** Docker's default, in seconds. */
	private static final int STOP_TIMEOUT = 10;

	/** In seconds. containerd can hold an exit back for 30. */
	private static final int EXIT_TIMEOUT = 60;

	private static final Duration COPY_TIME = Duration.ofMinutes(30);

	private static final int NOT_FOUND = 404;

	private static final DockerPath ALL = DockerPath.of("containers", "json").with("all", 1);

	private static final Refusal DAEMON_ERROR = (request, answer) -> new DaemonError(answer);

	/** Creates a client with the API version and the time that recreations need. */
	public EngineClient(Engine engine, RequestContext context) {
		this(engine, context, Thread::sleep);
	}

	public EngineClient(Engine engine, RequestContext context, Sleeper sleeper) {
		this(engine, () -> context, () -> Deadline.in(TIME), VERSION, DAEMON_ERROR, sleeper);
	}

	/** Creates a client that names no API version. */
	public static EngineClient of(Engine engine, RequestContext context, Supplier<Deadline> deadlines) {
		return new EngineClient(engine, () -> context, deadlines, null, DAEMON_ERROR, Thread::sleep);
	}

	/** Like {@link #of}, for the node itself, with a new id for each request. */
	public static EngineClient ofNode(Engine engine, Duration time) {
		return new EngineClient(engine, RequestContext::ofNode, () -> Deadline.in(time), null, DAEMON_ERROR,
				Thread::sleep);
	}

	public EngineClient onRefusal(Refusal refusal) {
		return new EngineClient(this.engine, this.contexts, this.deadlines, this.version, refusal, this.sleeper);
	}

	public EngineClient withDeadlines(Supplier<Deadline> deadlines) {
		return new EngineClient(this.engine, this.contexts, deadlines, this.version, this.refusal, this.sleeper);
	}

	private EngineClient within(Duration time) {
		return withDeadlines(() -> Deadline.in(time));
	}

	/** Returns a client with the rights of another caller. */
	public EngineClient as(RequestContext context) {
		return new EngineClient(this.engine, () -> context, this.deadlines, this.version, this.refusal, this.sleeper);
	}

	/** Sleeps between two checks of a container's state. */
	public void pause(Duration time) {
		try {
			this.sleeper.sleep(time);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("This node stops");
		}
	}

	public RequestContext context() {
		return this.contexts.get();
	}

	/** Returns a client with all rights, for what the node does on its own behalf. */
	public EngineClient privileged() {
		return as(context().privileged());
	}

	/**
	 * Returns a client for the node's own work on this request. It has all rights, but
	 * unlike an administrator, it starts a container only within the limits of its owner.
	 * A container that it stops keeps its room in these limits.
	 */
	public EngineClient asNode() {
		return as(new RequestContext(Caller.NODE, context().id()));
	}

	public ContainerDetails inspect(String reference) {
		return new ContainerDetails(get(DockerPath.of("containers", reference, "json")));
	}

	/**
	 * Inspects a container by its id or name, and returns {@code null} if there is none.
	 */
	public @Nullable ContainerDetails find(String reference) {
		return find(DockerPath.of("containers", reference, "json"), ContainerDetails::new);
	}

	/**
	 * Lists all containers, also the stopped ones.
	 */
	public List<ContainerSummary> list() {
		return ContainerSummary.allOf(get(ALL));
	}

	public List<ContainerSummary> list(String filter, String value) {
		return ContainerSummary.allOf(get(ALL.withFilter(filter, List.of(value))));
	}

	/** Returns the create record of a container, or {@code null} if it has none. */
	public @Nullable JsonNode findRecord(String id) {
		return privileged().executeIfFound("GET", DockerPath.of("containers", id, "record"));
	}

	public ImageDetails image(String reference) {
		return new ImageDetails(get(DockerPath.of("images", reference, "json")));
	}

	/**
	 * Inspects the image of a container. The containerd store drops it when a build takes
	 * its tag, so it can be {@linkplain ImageDetails#isMissing missing}.
	 */
	public ImageDetails findImageOf(ContainerDetails container) {
		return findImage(container.imageId());
	}

	public ImageDetails findImage(String reference) {
		return new ImageDetails(Objects.requireNonNullElse(
				executeIfFound("GET", DockerPath.of("images", reference, "json")), MissingNode.getInstance()));
	}

	public VolumeDetails volume(String name) {
		return new VolumeDetails(get(DockerPath.of("volumes", name)));
	}

	public @Nullable VolumeDetails findVolume(String name) {
		return find(DockerPath.of("volumes", name), VolumeDetails::new);
	}

	/**
	 * Creates a volume and inspects it, because a restarted daemon answers the create of
	 * an existing volume without its labels.
	 */
	public VolumeDetails createVolume(JsonNode spec) {
		post(DockerPath.of("volumes", "create"), spec);
		return volume(new VolumeDetails(spec).exactName());
	}

	public NetworkDetails network(String reference) {
		return new NetworkDetails(get(DockerPath.of("networks", reference)));
	}

	public @Nullable NetworkDetails findNetwork(String reference) {
		return find(DockerPath.of("networks", reference), NetworkDetails::new);
	}

	private <T> @Nullable T find(DockerPath path, Function<JsonNode, T> view) {
		JsonNode json = executeIfFound("GET", path);
		return (json != null) ? view.apply(json) : null;
	}

	/** Returns the architecture of the daemon, such as {@code amd64}. */
	public String architecture() {
		return get(DockerPath.of("version")).path("Arch").asString("");
	}

	/** Returns all that the daemon says about itself, which a user must not see. */
	public JsonNode info() {
		return privileged().get(DockerPath.of("info"));
	}

	/**
	 * Like {@link #info()}, but the node asks its daemon only once after each restart or
	 * reload, so the counts in it are old.
	 */
	public JsonNode daemonSettings() {
		EngineRequest request = privileged().request("GET", DockerPath.of("info"), null).acceptingStale();
		return parse(checked(request, this.engine.execute(request)));
	}

	/**
	 * Creates a container, and returns its id.
	 */
	public String create(String name, ObjectNode spec) {
		return DockerObject.of(post(DockerPath.of("containers", "create").with("name", name), spec)).id();
	}

	/** Creates an exec in a container, and returns its id. */
	public String createExec(String container, JsonNode spec) {
		return DockerObject.of(post(DockerPath.of("containers", container, "exec"), spec)).id();
	}

	public void start(String id) {
		post(DockerPath.of("containers", id, "start"), null);
	}

	public void restart(String id) {
		stop(DockerPath.of("containers", id, "restart"), inspect(id));
	}

	/**
	 * Stops a container, and allows for its stop timeout within {@link UserWaits}.
	 */
	public void stop(ContainerDetails container) {
		stop(DockerPath.of("containers", container.id(), "stop"), container);
		// After a crash, the daemon can answer before it has noticed the exit. A start
		// would then do nothing.
		for (int waited = 0; container.hasProcess() && hasSameProcess(container); waited++) {
			if (waited == EXIT_TIMEOUT) {
				throw new DaemonError(ErrorCode.CONFLICT.status(), "Docker shows " + container.name()
						+ " as running although it has stopped it: restart Docker on its host");
			}
			pause(Duration.ofSeconds(1));
		}
	}

	public boolean hasSameProcess(ContainerDetails before) {
		ContainerDetails now = find(before.id());
		return now != null && now.hasProcess() && now.startedAt().equals(before.startedAt());
	}

	private void stop(DockerPath operation, ContainerDetails container) {
		Integer limit = UserWaits.stopTimeout(container);
		int seconds = (limit != null) ? limit : container.config().path("StopTimeout").asInt(STOP_TIMEOUT);
		// a negative timeout means no limit
		within(TIME.plus((seconds < 0) ? Duration.ofDays(1) : Duration.ofSeconds(seconds)))
			.post(operation.with("t", limit), null);
	}

	public void rename(String id, String name) {
		ContainerRename.run(this, id, name);
	}

	public void setRestartPolicy(String id, JsonNode policy) {
		post(DockerPath.of("containers", id, "update"),
				JsonNodeFactory.instance.objectNode().set("RestartPolicy", policy));
	}

	/** Removes a container, even a running one. Its anonymous volumes stay. */
	public void remove(String id) {
		executeIfFound("DELETE", DockerPath.of("containers", id).with("force", 1));
	}

	public void removeWithVolumes(String id) {
		executeIfFound("DELETE", DockerPath.of("containers", id).with("force", 1).with("v", 1));
	}

	/** A host whose filters the request passes keeps the log. */
	public void removeKeepingLog(String id) {
		executeIfFound("DELETE", DockerPath.of("containers", id).with("force", 1).with(KEEP_LOG, 1));
	}

	public void removeWithVolumesKeepingLog(String id) {
		executeIfFound("DELETE", DockerPath.of("containers", id).with("force", 1).with("v", 1).with(KEEP_LOG, 1));
	}

	/**
	 * Downloads a path of a container as a tar stream.
	 * @return the response, which the caller closes, or {@code null} if the path is
	 * missing
	 */
	public @Nullable EngineResponse download(String id, String path) {
		DockerPath archive = DockerPath.of("containers", id, "archive").with("path", path);
		EngineRequest request = within(COPY_TIME).request("GET", archive, null).withStreaming(StreamOptions.ANSWER);
		EngineResponse response = this.engine.execute(request);
		if (response.status() == NOT_FOUND) {
			response.close();
			return null;
		}
		return checked(request, response);
	}

	/** Unpacks an archive in a folder of a container. */
	public void upload(String id, String folder, InputStream archive) {
		DockerPath path = DockerPath.of("containers", id, "archive").with("path", folder);
		within(COPY_TIME).stream("PUT", path, null, StreamOptions.of(archive)).close();
	}

	public JsonNode get(DockerPath path) {
		return execute("GET", path, null);
	}

	public JsonNode post(DockerPath path, @Nullable JsonNode body) {
		return execute("POST", path, body);
	}

	/** Returns the JSON of the response, or a missing node if it has no body. */
	public JsonNode execute(String method, DockerPath path, @Nullable JsonNode body) {
		EngineRequest request = request(method, path, body);
		return parse(checked(request, this.engine.execute(request)));
	}

	/** Like {@link #execute}, but returns {@code null} after a 404. */
	public @Nullable JsonNode executeIfFound(String method, DockerPath path) {
		EngineRequest request = request(method, path, null);
		EngineResponse response = this.engine.execute(request);
		if (response.status() == NOT_FOUND) {
			// a connection is used again only after its whole response
			response.takeBody();
			return null;
		}
		return parse(checked(request, response));
	}

	/**
	 * Returns the JSON of a 200, or a missing node after a 404. Anything else counts as a
	 * refusal, also a 200 that is not JSON.
	 */
	public JsonNode getOrMissing(DockerPath path) {
		EngineRequest request = request("GET", path, null);
		NodeResponse.Answered answer = NodeResponse.Answered.of(this.engine.execute(request));
		JsonNode json = (answer.status() == NOT_FOUND) ? MissingNode.getInstance() : answer.json();
		if (json == null) {
			throw this.refusal.toException(request, answer);
		}
		return json;
	}

	/** Returns the JSON of a 200, or {@code null} after any other response. */
	public @Nullable JsonNode tryGet(DockerPath path) {
		return NodeResponse.Answered.of(open("GET", path, null)).json();
	}

	/** Returns the response whatever its status. The caller closes it. */
	public EngineResponse open(String method, DockerPath path, @Nullable JsonNode body) {
		return this.engine.execute(request(method, path, body));
	}

	/** Streams a response, or uploads a tar archive. The caller closes the response. */
	public EngineResponse stream(String method, DockerPath path, @Nullable JsonNode body, StreamOptions streaming) {
		EngineRequest request = request(method, path, body).withStreaming(streaming);
		return checked(request, this.engine
			.execute((streaming.upload() != null) ? request.withHeader("Content-Type", "application/x-tar") : request));
	}

	private EngineRequest request(String method, DockerPath path, @Nullable JsonNode body) {
		EngineRequest request = EngineRequest.of(method, path.withVersion(this.version), context(),
				this.deadlines.get());
		return (body == null) ? request : request.withHeader("Content-Type", "application/json")
			.withBody(JsonMapper.shared().writeValueAsBytes(body));
	}

	private EngineResponse checked(EngineRequest request, EngineResponse response) {
		if (response.isError()) {
			throw this.refusal.toException(request, NodeResponse.Answered.of(response));
		}
		return response;
	}

	private static JsonNode parse(EngineResponse response) {
		byte[] body = NodeResponse.Answered.of(response).body();
		return (body.length > 0) ? JsonMapper.shared().readTree(body) : MissingNode.getInstance();
	}

}
