package com.deblox.dockermod.features.deploys.rollout;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.StepState;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.recreation.EarlyCheckChoice;
import com.deblox.dockermod.core.recreation.Probations;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ServiceHealth;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.AnonymousVolumes;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One {@code compose up} for a whole project that has no containers yet, or whose network
 * changes. It has no rollback, so the node repeats it after a crash. Containers that fail
 * stay, so that the user can read their logs.
 */
public final class WholeStart {

	private final DeployRun run;

	private final Deploy.Journal journal;

	private final ComposeCalls compose;

	private final ProjectContainers containers;

	private final DeployImages images;

	/** The hosts of the new containers, which the index may not show yet. */
	private final Set<NodeName> hosts = ConcurrentHashMap.newKeySet();

	/** The containers whose probation another one has waited for. */
	private final Set<String> awaited = ConcurrentHashMap.newKeySet();

	private volatile boolean isRefused;

	private volatile boolean isCutOff;

	WholeStart(DeployRun run, Deploy.Journal journal, ComposeCalls compose, ProjectContainers containers,
			DeployImages images) {
		this.run = run;
		this.journal = journal;
		this.compose = compose;
		this.containers = containers;
		this.images = images;
	}

	/**
	 * Starts the project, and waits until it runs.
	 * @throws DeployFailure if it does not
	 */
	public void run() {
		Map<String, List<ContainerSummary>> existing = list();
		List<ContainerSummary> rows = ProjectContainers.rowsOf(existing);
		EngineClient client = this.containers.client(this.run.context());
		Concurrently.forEach(rows.stream().filter((row) -> isInTheWay(row, rows)).toList(), (row) -> {
			client.stop(client.inspect(row.id()));
			client.removeKeepingLog(row.id());
			this.run.progress().printOfOld(StepState.DONE, row.name(), "Removed");
		});
		boolean recreates = this.run.current(existing)
			.stream()
			.anyMatch((row) -> !this.journal.hasCreated(row) || TemporaryName.hasComposePrefix(row.name()));
		ServiceHealth health = this.containers.health(this.run.project(), existing, this.run.context(),
				this.run.progress());
		try {
			this.compose.call(
					this.run.model()
						.command("up", "--detach", "--no-build", "--pull=never", "--remove-orphans",
								"--force-recreate=" + recreates),
					this.run.context().caller(),
					(next) -> (request) -> pass(request, this.containers.namingHosts(next)),
					this.run.progress()::printOfCompose);
		}
		catch (ComposeFailure ex) {
			throw new DeployFailure(health.explain(ex.getMessage(), this.run.current(list())));
		}
		this.isRefused = false;
		this.isCutOff = false;
		health.await(listStarted(), this.run.progress());
	}

	/** Compose succeeds also if its own list misses a container that it has created. */
	private List<ContainerSummary> listStarted() {
		Consumer<NodeName> unavailable = (host) -> {
			if (this.hosts.contains(host)) {
				throw new DeployFailure(host + " has got a container, and does not answer: deploy again");
			}
		};
		Set<String> services = this.run.model().services().keySet();
		Set<String> ids = new HashSet<>();
		return this.containers.listAlsoOn(this.hosts.stream(), this.run.project(), this.run.context(), unavailable)
			.stream()
			.filter((row) -> this.journal.hasCreated(row)
					|| (services.contains(row.label(Labels.SERVICE)) && !TemporaryName.isRetired(row.name())))
			.filter((row) -> !this.run.isOptionalInitService(row.label(Labels.SERVICE)) && ids.add(row.id()))
			.toList();
	}

	private Map<String, List<ContainerSummary>> list() {
		return this.containers.list(this.run.project(), this.run.context());
	}

	/**
	 * Compose removes a dropped service last, which would keep a changed network in use.
	 * And it needs the temporary name that an interrupted recreate has left.
	 */
	private boolean isInTheWay(ContainerSummary row, List<ContainerSummary> all) {
		String service = row.label(Labels.SERVICE);
		return (!this.run.model().service(service).exists() && !this.run.model()
			.keeps(service)) || (this.journal.hasCreated(row) && all.stream()
				.anyMatch((old) -> row.name().equals(old.id().substring(0, DockerFormat.SHORT_ID) + "_" + old.name())));
	}

	/**
	 * Labels the new containers with the id of the journal, and notes why compose can
	 * fail.
	 */
	private EngineResponse pass(EngineRequest request, Engine next) {
		try {
			if (request.operation().name().equals("POST /containers/{id}/start")) {
				awaitDependencies(request.path().containerReference());
			}
			boolean isCreate = request.operation().name().equals("POST /containers/create");
			EngineResponse response = isCreate ? create(
					request.withContext(new RequestContext(request.caller(), new RequestId(this.journal.id()))), next)
					: next.execute(request);
			if (isCreate && !response.isError()) {
				this.hosts.add(response.node());
			}
			if (response.status() >= ErrorCode.INTERNAL.status()) {
				this.isRefused = true;
			}
			return response;
		}
		catch (EngineException ex) {
			if (ex.errorCode().isHostUnavailable() || ex.errorCode().mayHaveHappened()) {
				this.isCutOff = true;
			}
			throw ex;
		}
	}

	/**
	 * Compose has waited only for their first check. The wait at the end reports a
	 * failure.
	 */
	private void awaitDependencies(String id) {
		ComposeModel model = this.run.model();
		if (model.services().keySet().stream().noneMatch((service) -> model.isNeeded(service, Dependency.HEALTHY))) {
			return;
		}
		EngineClient client = this.containers.client(this.run.context());
		List<String> needed = model.dependencies(client.inspect(id).label(Labels.SERVICE))
			.stream()
			.filter((one) -> one.condition().equals(Dependency.HEALTHY))
			.map(Dependency::service)
			.toList();
		if (needed.isEmpty()) {
			return;
		}
		Concurrently.forEach(listStarted().stream()
			.filter((row) -> needed.contains(row.label(Labels.SERVICE)) && Probations.maySetUpData(row)
					&& !this.awaited.contains(row.id()))
			.toList(), (row) -> {
				var _ = new StartupCheck(client).findFailure(row.id(), Integer.MAX_VALUE, ServiceHealth.LIMIT);
				this.awaited.add(row.id());
			});
	}

	/** Whether a host has not answered compose. */
	public boolean isCutOff() {
		return this.isCutOff;
	}

	/** Whether a daemon has answered compose with an error of its own. */
	public boolean isRefused() {
		return this.isRefused;
	}

	private EngineResponse create(EngineRequest create, Engine next) {
		ObjectNode spec = JsonMapper.shared().readValue(create.body(), ObjectNode.class);
		String service = new CreateRequest(spec).label(Labels.SERVICE);
		ImageDetails details = this.images.find(this.run.plan().goal().exactImageOf(service), this.run.context());
		new EarlyCheckChoice(details, this.run.model().isNeeded(service, Dependency.HEALTHY)).applyTo(spec, null);
		AnonymousVolumes.restore(this.run.formerVolumes(), spec);
		if (!spec.path("Labels").has(Labels.NUMBER)) {
			return ReplicaGate.createForPreStart(create, spec, next);
		}
		return PlannedImage.of(this.run, service, details, this.images, this.containers)
			.create(create, spec, next)
			.toResponse();
	}

}
