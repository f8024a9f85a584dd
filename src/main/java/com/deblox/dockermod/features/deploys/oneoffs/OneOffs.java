package com.deblox.dockermod.features.deploys.oneoffs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CopiedFiles;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import org.jspecify.annotations.Nullable;
import org.springframework.modulith.NamedInterface;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the request for a one-off container to the nodes that do the work, and takes it
 * there.
 */
@NamedInterface("runs")
public final class OneOffs {

	private final Cluster cluster;

	private final ProjectPlaces places;

	private final ProjectContainers containers;

	private final TaskContainers tasks;

	private final OneOffContainers own;

	private final DatabaseGuard guard;

	private final RunRecords records;

	private final Holds holds;

	OneOffs(Cluster cluster, ProjectPlaces places, ProjectContainers containers, TaskContainers tasks,
			OneOffContainers own, DatabaseGuard guard, RunRecords records, Holds holds) {
		this.cluster = cluster;
		this.places = places;
		this.containers = containers;
		this.tasks = tasks;
		this.own = own;
		this.guard = guard;
		this.records = records;
		this.holds = holds;
	}

	static String nameFor(ProjectId project, String service) {
		return String.join("-", project.name(), service, "run", RequestId.random().spanId());
	}

	/**
	 * Finds the replica to copy, or {@code null}, and refuses what cannot run beside it.
	 */
	public @Nullable ContainerSummary findReplica(ProjectId project, OneOffCommand command, RequestContext context) {
		ContainerSummary replica = this.containers.findDeployed(project, command.service(), context).orElse(null);
		if (replica != null) {
			command.checkBeside(replica);
		}
		else if (command.command().isEmpty() && command.entrypoint() == null) {
			this.records.of(project, command.service())
				.stream()
				.filter((run) -> run.result() == null && run.cause().schedule() != 0
						&& this.places.isUp(new NodeName(run.node())))
				.findFirst()
				.ifPresent((run) -> {
					throw new EngineException(ErrorCode.CONFLICT, null, "The schedule runs " + command.service()
							+ " at the moment: wait for its end, or run 'docker stop " + run.name() + "'");
				});
		}
		return replica;
	}

	/** Checks that a service can be run, and names the source of its settings. */
	public Map<String, String> preview(ProjectId project, OneOffCommand command, @Nullable ContainerSummary replica,
			RequestContext context) {
		if (replica != null) {
			return Map.of("replica", replica.name(), "dockerInstance", ProjectContainers.nodeOf(replica).value());
		}
		NodeName runner = runnerOf(project, context);
		send(runner, ComposeVerb.PREVIEW_TASK.path(), project, command, context).close();
		return Map.of("dockerInstance", runner.value());
	}

	/**
	 * Creates the container, and returns the lines of {@link OneOffContainers#open}.
	 * @param by the name for its record
	 */
	public EngineResponse open(ProjectId project, OneOffCommand command, @Nullable ContainerSummary replica, String by,
			RequestContext context) {
		Function<String, EngineResponse> create = (name) -> (replica == null)
				? openTask(createTask(project, name, command, context), project, name, command, context)
				: send(ProjectContainers.nodeOf(replica),
						ComposeVerb.ONE_OFF.path().with("name", name).with("replica", replica.id()), project, command,
						context);
		if (!command.detach()) {
			return create.apply(nameFor(project, command.service()));
		}
		// a wrong name must leave no record
		preview(project, command, replica, context);
		return this.records.start(project, command.service(), new RunRecord.Cause(by, 0, 0, 0), this.cluster.self(),
				create);
	}

	/** Starts the own command of a service, detached. A failure is also in its record. */
	public void start(ProjectId project, String service, RunRecord.Cause cause, RequestContext context) {
		OneOffCommand command = new OneOffCommand(service, List.of(), List.of(), null, null, null, false, true, false);
		this.records.start(project, service, cause, this.cluster.self(), (name) -> {
			TaskContainers.Created created = createTask(project, name, command, context);
			// a backup that has begun meanwhile may have stopped its database
			if (this.holds.isChanging(project.owner(), project.name())
					|| this.records.isSpent(project, service, cause)) {
				this.records.findStarting(project, name)
					.ifPresent((run) -> this.records.end(run, RunRecord.State.PAUSED, null, ""));
				this.containers.client(context).removeWithVolumes(created.id());
			}
			else {
				this.records.spend(project, name);
				openTask(created, project, name, command, context).close();
			}
			return created;
		});
	}

	private TaskContainers.Created createTask(ProjectId project, String name, OneOffCommand command,
			RequestContext context) {
		return JsonMapper.shared()
			.readValue(send(runnerOf(project, context), ComposeVerb.TASK.path().with("name", name), project, command,
					context)
				.takeBody(), TaskContainers.Created.class);
	}

	private EngineResponse openTask(TaskContainers.Created created, ProjectId project, String name,
			OneOffCommand command, RequestContext context) {
		DockerPath path = ComposeVerb.ONE_OFF.path().with("name", name);
		for (String folder : created.readOnly()) {
			path = path.with("readOnly", folder);
		}
		return send(this.cluster.node(created.dockerInstance()).name(), path, project, command, context);
	}

	private NodeName runnerOf(ProjectId project, RequestContext context) {
		return this.cluster.node(this.places.runnerOfTask(project, context.caller()).value()).name();
	}

	private EngineResponse send(NodeName node, DockerPath path, ProjectId project, OneOffCommand command,
			RequestContext context) {
		// the create of a task can include a copy of its image
		Duration silence = path.segments().equals(ComposeVerb.TASK.path().segments()) ? ComposeCalls.LIMIT
				: Duration.ofMinutes(3);
		return NodeCalls.send(this.cluster, node,
				EngineRequest
					.of("POST", path.with("project", project.name()).with("home", project.node()), context,
							Deadline.whileActive(silence))
					.withStreaming(StreamOptions.ANSWER)
					.withBody(JsonMapper.shared().writeValueAsBytes(command)));
	}

	/** Lists the detached runs of a project, the newest first. */
	public List<ShownRun> list(ProjectId project) {
		return this.records.of(project)
			.stream()
			.filter((run) -> run.state() != RunRecord.State.PAUSED)
			.map((run) -> ShownRun.of(run, this.places.isUp(new NodeName(run.node()))))
			.toList();
	}

	/** Answers a request of {@link #send}. */
	public EngineResponse answer(ComposeVerb verb, ProjectId project, EngineRequest request)
			throws IOException, InterruptedException {
		NodeName self = this.cluster.self();
		OneOffCommand command = OneOffCommand.of(DockerFormat.readLeniently(request.body()));
		try {
			return switch (verb) {
				case PREVIEW_TASK ->
					EngineResponse.json(self, this.tasks.read(project, command.service(), request.context()).images());
				case TASK ->
					EngineResponse.json(self, this.tasks.create(project, nameIn(request), command, request.context()));
				default -> takeOver(project, nameIn(request), command, request);
			};
		}
		catch (DaemonError ex) {
			throw new EngineException(
					(ex.status() == ErrorCode.FORBIDDEN.status()) ? ErrorCode.FORBIDDEN : ErrorCode.CONFLICT, self,
					self + " cannot run the one-off container: " + ex.getMessage(), ex);
		}
	}

	private static String nameIn(EngineRequest request) {
		return Objects.requireNonNull(request.path().parameter("name"));
	}

	private EngineResponse takeOver(ProjectId project, String name, OneOffCommand command, EngineRequest request) {
		RunRecord run = !command.detach() ? null
				: this.records.findStarting(project, name)
					.map(RunRecord::spent)
					.orElseThrow(() -> new EngineException(ErrorCode.CONFLICT, this.cluster.self(),
							this.cluster.self() + " has no record of this run: try again"));
		String replica = request.path().parameter("replica");
		return this.own.open(name, run,
				(client) -> (replica != null) ? copy(client.inspect(replica), project, name, command, client)
						: new TaskContainers.Created(client.inspect(name).id(), this.cluster.self().value(),
								request.path().values("readOnly")),
				request.context());
	}

	private TaskContainers.Created copy(ContainerDetails replica, ProjectId project, String name, OneOffCommand command,
			EngineClient client) {
		ContainerBuilder builder = new ContainerBuilder(client);
		CreateRecord record = builder.describe(replica);
		CopiedFiles files = builder.files(replica, record, (doubt) -> {
			// a file too many does no harm to a container that is removed again
		});
		ObjectNode spec = record.spec().put("Image", builder.referenceToImage(replica, record.image()));
		// that score is meant for the replica, which must outlive its one-off
		spec.withObjectProperty("HostConfig").remove("OomScoreAdj");
		command.applyTo(spec, name, replica.config());
		List<String> readOnly = this.guard.protect(spec, project, command, client.context());
		spec.withObjectProperty("Labels").put(RequestId.LABEL, client.context().id().value());
		if (!client.context().caller().isAdmin()) {
			builder.removeDefaults(spec.withObjectProperty("HostConfig"));
		}
		String id = builder.create(name, record);
		builder.copyFiles(files, replica, id);
		return new TaskContainers.Created(id, this.cluster.self().value(), readOnly);
	}

}
