package com.deblox.dockermod.features.deploys;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.DeployStep.Action;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the containers of a project to its model, service by service in the order of
 * their dependencies. It removes no old container, so that a {@link DeploySettlement} can
 * keep either version. Each instance serves one run.
 */
final class Rollout {

	/**
	 * Matches the lines of compose that the rollout hides. They have wrong names, because
	 * compose counts the new replicas from 1.
	 */
	private static final Pattern PROGRESS = Pattern.compile("\\s*Container \\S+\\s+(Creat|Start)(ing|ed)\\s*");

	/**
	 * After this time, a new service starts although one that it depends on is not well
	 * yet, because that may need it.
	 */
	private static final Executor LATER = CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

	private final DeployRun run;

	private final ComposeModel model;

	private final Deploy.Journal journal;

	private final Project before;

	private final EngineClient client;

	/** The ids of the old containers that this run has renamed. */
	private final Set<String> retired = ConcurrentHashMap.newKeySet();

	/**
	 * The ids of the containers that this run has started, and of those that have passed
	 * their startup check.
	 */
	private final Set<String> started = ConcurrentHashMap.newKeySet();

	private final Set<String> proved = ConcurrentHashMap.newKeySet();

	/** The hosts of the new containers, which the index may not show yet. */
	private final Set<NodeName> hosts = ConcurrentHashMap.newKeySet();

	/**
	 * Allows one call of compose at a time, because two would both create a missing
	 * network.
	 */
	private final Lock turn = new ReentrantLock();

	/**
	 * The first failure of any service. After it, the rollout stops no further old
	 * container.
	 */
	private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

	private final ComposeCalls compose;

	private final ProjectContainers containers;

	private final DeployImages images;

	private final Lifecycle lifecycle;

	private final RolloutClients clients;

	private final RolloutSites sites;

	private final List<ServiceRollout> changed = new CopyOnWriteArrayList<>();

	/** Completes when a service has its first new container. */
	private final Map<String, CompletableFuture<Boolean>> begun = new ConcurrentHashMap<>();

	private Runnable checkOwn = () -> {
	};

	/** The image that each name meant when the rollout began. */
	private final Map<String, ImageDetails> planned = new ConcurrentHashMap<>();

	Rollout(DeployRun run, Project before, Deploy.Journal journal, ComposeCalls compose, ProjectContainers containers,
			DeployImages images, Lifecycle lifecycle) {
		this.compose = compose;
		this.containers = containers;
		this.images = images;
		this.lifecycle = lifecycle;
		this.run = run;
		this.model = run.model();
		this.journal = journal;
		this.before = before;
		this.client = containers.client(run.context());
		this.clients = new RolloutClients(this, before);
		this.sites = new RolloutSites(this, lifecycle.routes());
	}

	/**
	 * Executes the steps of a plan.
	 * @param checkOwn throws if the deploy must change nothing more
	 * @throws DeployFailure if a service does not run
	 */
	void run(List<DeployStep> plan, Runnable checkOwn) {
		this.checkOwn = checkOwn;
		Map<String, DeployStep> steps = plan.stream()
			.collect(Collectors.toMap(DeployStep::service, Function.identity()));

		this.model
			.dropVolumesOf(plan.stream().filter((step) -> step.is(Action.WAIT)).map(DeployStep::service).toList());
		plan.stream()
			.filter((step) -> step.is(Action.CREATE, Action.RECREATE, Action.SCALE))
			.forEach((step) -> plannedImage(step.service()));
		this.sites.findRenamed(plan);
		// stop these containers first, because another service may need their ports and
		// volumes
		retire(plan.stream()
			.filter((step) -> step.is(Action.REMOVE) || (step.is(Action.RECREATE)
					&& Obstacle.findHandover(this.model, step.service(), replicas(step.service())).isPresent()))
			.flatMap((step) -> replicas(step.service()).stream())
			.filter((one) -> !this.sites.outgoing().contains(one.id()))
			.toList(), List.of(), false);
		// as in compose, a service waits only for its own dependencies, because one
		// without depends_on may not run until a later one does
		Map<String, CompletableFuture<?>> done = new HashMap<>();
		for (String service : this.model.levels().stream().flatMap(List::stream).toList()) {
			done.put(service, CompletableFuture
				.allOf(this.model.dependencies(service)
					.stream()
					.flatMap((one) -> Stream.ofNullable(done.get(one.service()))
						.map((end) -> (Objects.requireNonNull(steps.get(service)).is(Action.CREATE)
								&& one.condition().equals("service_started"))
										? CompletableFuture.anyOf(end,
												begun(one.service()).thenApplyAsync(Function.identity(), LATER))
										: end))
					.toArray(CompletableFuture<?>[]::new))
				.thenRunAsync(() -> change(service, steps), Thread::startVirtualThread));
		}
		done.values().forEach(CompletableFuture::join);
		checkWanted();
		this.clients.restartStale();
		Set<String> ids = new HashSet<>(this.started);
		this.before.containers().stream().filter(ContainerDetails::isWell).map(DockerObject::id).forEach(ids::add);
		ids.removeAll(this.sites.outgoing());
		this.before.containers()
			.stream()
			.filter(ContainerDetails::isWell)
			.map(DockerObject::id)
			.forEach(this.proved::add);
		await(ids);
		Concurrently.forEach(this.changed, ServiceRollout::checkAgain);
		this.sites.handOver(this.started);
	}

	private CompletableFuture<Boolean> begun(String service) {
		return this.begun.computeIfAbsent(service, (same) -> new CompletableFuture<>());
	}

	private void change(String service, Map<String, DeployStep> steps) {
		try {
			checkWanted();
			ServiceRollout one = new ServiceRollout(this, Objects.requireNonNull(steps.get(service)));
			this.changed.add(one);
			one.run(DeployPlanner.restarts(service, this.model, steps));
		}
		catch (RuntimeException ex) {
			this.failure.compareAndSet(null, ex);
		}
	}

	private void checkWanted() {
		this.checkOwn.run();
		RuntimeException first = this.failure.get();
		if (first != null) {
			throw first;
		}
	}

	ComposeModel model() {
		return this.model;
	}

	ImageDetails plannedImage(String service) {
		return this.planned.computeIfAbsent(this.model.imageOf(service),
				(name) -> this.images.find(name, this.run.context()));
	}

	ReplicaGate.Template template(String service) {
		ImageDetails image = plannedImage(service);
		return new ReplicaGate.Template(this.journal.id(), this.model.dependencies(service), image,
				() -> !image.isMissing()
						&& !this.images.find(this.model.imageOf(service), this.run.context()).id().equals(image.id()),
				(this.model.dependencies(service).isEmpty()
						&& !this.model.entry("services", service).has(ProjectHooks.PRE_START)) ? null
								: this.run.hashOf(service, this.containers, this.compose),
				this.model.entry("services", service).has("container_name"), this.run.formerVolumes());
	}

	void restart(ContainerDetails replica, Hooks hooks) {
		this.run.progress().print(replica.name(), "Restarting");
		try {
			this.clients.restarted(replica.id());
			this.lifecycle.restart(replica, hooks, this.client);
		}
		catch (DaemonError ex) {
			throw new DeployFailure(replica.name() + " does not run after its restart: " + ex.getMessage());
		}
	}

	RunOutput progress() {
		return this.run.progress();
	}

	EngineClient client() {
		return this.client;
	}

	/** Returns the containers that a service had, the lowest number first. */
	List<ContainerDetails> replicas(String service) {
		return this.before.containers()
			.stream()
			.filter((one) -> one.label(Labels.SERVICE).equals(service))
			.sorted(Comparator.comparing((ContainerDetails one) -> TemporaryName.isRetired(one.name()))
				.thenComparingInt(Rollout::numberOf))
			.toList();
	}

	static int numberOf(ContainerDetails replica) {
		return replica.labels().path(Labels.NUMBER).asInt(0);
	}

	Set<String> retired() {
		return Set.copyOf(this.retired);
	}

	RolloutSites sites() {
		return this.sites;
	}

	/**
	 * Lets compose scale one service. Compose counts only the containers that the gate
	 * shows.
	 * @param isFirstStart whether to run {@code pre_start}
	 */
	void up(String service, int scale, ReplicaGate gate, boolean isFirstStart) {
		ObjectNode settings = this.model.entry("services", service).asObject();
		JsonNode skipped = isFirstStart ? null : settings.get(ProjectHooks.PRE_START);
		this.turn.lock();
		try {
			if (skipped != null) {
				settings.putArray(ProjectHooks.PRE_START);
			}
			checkWanted();
			this.compose.call(this.model.command("up", "--detach", "--no-build", "--pull=never", "--no-deps",
					"--no-recreate", "--scale=" + service + "=" + scale, service), this.run.context().caller(), gate,
					(line) -> {
						if (!PROGRESS.matcher(line).matches()) {
							this.run.progress().printOfCompose(line);
						}
					});
		}
		catch (ComposeFailure ex) {
			throw new DeployFailure("The service " + service + " does not start: " + ex.getMessage());
		}
		finally {
			if (skipped != null) {
				settings.set(ProjectHooks.PRE_START, skipped);
			}
			this.turn.unlock();
		}
	}

	/**
	 * Notes a container that compose has started.
	 * @param host the host of a new one, or {@code null}
	 */
	void started(String id, @Nullable NodeName host, String name, String service) {
		this.clients.created(id, service);
		begun(service).complete(true);
		// an unchanged service that fails at its next start is no reason for a rollback
		if (host != null) {
			this.started.add(id);
			this.hosts.add(host);
		}
		this.run.progress().print(name, (host != null) ? "Started on " + host : "Started");
	}

	/**
	 * Gives the names of old containers to their successors, and stops the old ones once
	 * they get no new requests. It renames them first, because a rollback brings back
	 * only the containers with a retired name.
	 * @param isReplaced whether their successors serve already
	 */
	void retire(List<ContainerDetails> containers, List<ReplicaGate.Created> successors, boolean isReplaced) {
		checkWanted();
		List<ContainerDetails> old = containers.stream().filter((one) -> !this.retired.contains(one.id())).toList();
		Concurrently.forEach(old, (one) -> {
			this.retired.add(one.id());
			this.client.rename(one.id(), this.journal.retiredName(one.name()));
		});
		Concurrently.forEach(successors, (one) -> this.client.rename(one.id(), one.name()));
		List<ContainerDetails> running = old.stream().filter(ContainerDetails::isRunningOrRestarting).toList();
		running.forEach((one) -> this.run.progress().print(one.name(), "Stopping the old one"));
		Runnable stop = () -> {
			if (isReplaced) {
				this.clients.reload(containers.getFirst().label(Labels.SERVICE));
			}
			Concurrently.forEach(old, (one) -> new Retirement(this.client).retire(one.id()));
		};
		Traffic traffic = this.lifecycle.traffic();
		if (isReplaced) {
			traffic.without(running, stop);
		}
		else {
			traffic.withoutReplicas(running, stop);
		}
		running.forEach((one) -> this.run.progress().print(one.name(), "Stopped the old one"));
	}

	RolloutClients clients() {
		return this.clients;
	}

	/** Waits until containers are healthy, have run for a while, or have ended well. */
	void await(Collection<String> ids) {

		List<ContainerSummary> rows = this.containers
			.listAlsoOn(this.hosts.stream(), this.run.project(), this.run.context(), (host) -> {
			})
			.stream()
			.filter((row) -> ids.contains(row.id()))
			.toList();
		if (rows.size() < ids.size()) {
			throw new DeployFailure("A container of the project is gone, or its host does not answer: deploy it again");
		}
		health(rows.stream().filter((row) -> this.proved.contains(row.id())).toList()).await(rows.stream()
			.filter((row) -> !ServiceRollout.isOptionalJob(this.model, row.label(Labels.SERVICE)))
			.filter((row) -> !this.proved.contains(row.id()) || !isWell(row))
			.toList(), this.run.progress());
		this.proved.addAll(ids);
	}

	private boolean isWell(ContainerSummary row) {
		return this.model.isNeeded(row.label(Labels.SERVICE), Dependency.COMPLETED)
				|| this.client.inspect(row.id()).isWell();
	}

	ServiceHealth health(List<ContainerSummary> proved) {
		return this.containers.health(this.run.project(), Map.of("", proved), this.run.context(), this.run.progress());
	}

}
