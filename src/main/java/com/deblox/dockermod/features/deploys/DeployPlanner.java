package com.deblox.dockermod.features.deploys;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.DeployStep.Action;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * Decides how each service of a project changes, beyond what {@link ComposePlan} tells:
 * whether new replicas start first, which jobs run, and what restarts.
 */
record DeployPlanner(ComposeCalls compose, ProjectContainers containers, DeployImages images, DeployHistory history,
		FileHosts hosts) {

	private static final String AT_ONCE = "It has downtime, and no rollback, because a network of the project changes. "
			+ "To avoid that, give the changed network another name.";

	/** Finds the part of the plan that a pull cannot change. */
	Goal goal(ProjectId project, DeployOrder order, ComposeModel model, Map<String, String> hashes,
			Map<String, List<ContainerSummary>> existing, WaitingServices waiting, RequestContext context) {
		SentFiles sent = order.sent();
		Map<String, String> files = new HashMap<>(order.draft().files());
		if ((sent != null) ? sent.isSameFolder() : order.draft().onHost()) {
			files.keySet().removeIf(model::mayWrite);
		}
		Deploy last = this.history.of(project).stream().findFirst().orElse(null);
		Map<String, Map<String, String>> versions = new TreeMap<>();
		Set<String> outdated = new HashSet<>();
		model.services().forEach((name, service) -> {
			// refuse an invalid update_config before the run starts
			UpdateConfig.of(service);
			Map<String, String> now = model.versions(name, files);
			Map<String, String> before = (last != null) ? last.versions().getOrDefault(name, Map.of())
					: model.versions(name, (sent != null) ? sent.replaced(model) : Map.of());
			// an apply can lack files of a mounted folder, so an added or a removed file
			// counts only between two deploys
			boolean isComplete = sent != null && last != null && last.files().containsKey(DeployOptions.FILE);
			if (Stream.concat(now.keySet().stream(), before.keySet().stream())
				.filter((file) -> (now.containsKey(file) && before.containsKey(file))
						|| (isComplete && !model.mayWrite(file)))
				.anyMatch((file) -> !Objects.equals(now.get(file), before.get(file)))) {
				outdated.add(name);
			}
			versions.put(name, now);
		});
		Set<String> networks = existing.values()
			.stream()
			.flatMap(List::stream)
			.flatMap(ContainerView::networks)
			.collect(Collectors.toSet());
		boolean changesNetwork = changes(model.onlyNetworks(networks), context);
		if (changesNetwork) {
			networks.stream()
				.filter((name) -> changes(model.onlyNetworks(Set.of(name)), context))
				.forEach((name) -> checkAlone(name, project, model, existing, context));
		}
		return new Goal(model, files, hashes, versions, outdated, changesNetwork, waiting);
	}

	/**
	 * Refuses to change a network that another container uses, because compose would stop
	 * the project, and then fail to remove the network.
	 */
	private void checkAlone(String network, ProjectId project, ComposeModel model,
			Map<String, List<ContainerSummary>> existing, RequestContext context) {
		Set<String> own = existing.entrySet()
			.stream()
			.filter((service) -> !model.keeps(service.getKey()))
			.flatMap((service) -> service.getValue().stream())
			.map(DockerObject::id)
			.collect(Collectors.toSet());
		List<String> others = this.containers.listIn(network, this.hosts.spans(model), project, context)
			.filter((row) -> !own.contains(row.id()))
			.map(DockerObject::name)
			.sorted()
			.toList();
		if (!others.isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The settings of the network " + network + " change, and Docker cannot create it again while "
							+ String.join(", ", others)
							+ " uses it: stop or disconnect that container, or give the changed network another name");
		}
	}

	/**
	 * Whether compose would create some networks again. Only compose knows that, so the
	 * planner runs it on the networks alone, and notes and refuses each request that
	 * would change something.
	 */
	private boolean changes(ComposeModel networks, RequestContext context) {
		AtomicBoolean changes = new AtomicBoolean();
		if (networks.all("networks").anyMatch((network) -> !network.path("external").asBoolean(false))) {
			try {
				this.compose.call(networks.command("create", "--no-build", "--pull=never"), context.caller(),
						(next) -> (request) -> {
							if (List.of("GET", "HEAD").contains(request.method())) {
								return next.execute(request);
							}
							changes.set(true);
							throw new EngineException(ErrorCode.CONFLICT, null, "This is only a check of the networks");
						}, (line) -> {
						});
			}
			catch (ComposeFailure ex) {
				// compose fails at the first request that is refused
			}
		}
		return changes.get();
	}

	/** Plans the steps with the images that the cluster has now. */
	List<DeployStep> plan(Goal goal, Map<String, List<ContainerSummary>> existing, RequestContext context) {
		ComposeModel model = goal.model();
		Map<String, ImageDetails> found = new HashMap<>();
		Function<String, ImageDetails> image = (name) -> found.computeIfAbsent(name,
				(same) -> this.images.find(name, context));
		ComposePlan plan = new ComposePlan(model, existing);
		Map<String, DeployStep> steps = new LinkedHashMap<>();
		plan.steps(goal.hashes(), (name) -> image.apply(name).id(), goal.outdated())
			.forEach((step) -> steps.put(step.service(), step));
		goal.waiting().checkRollsOut(existing.isEmpty(), goal.changesNetwork());
		if (goal.changesNetwork()) {
			return steps.values()
				.stream()
				.map((step) -> step.is(Action.CREATE, Action.REMOVE) ? step
						: step.with(Action.RECREATE, DeployStep.Order.STOP_FIRST, AT_ONCE))
				.toList();
		}
		planJobs(model, existing, steps);
		goal.waiting().mark(steps, model, goal.outdated());
		return steps.values().stream().map((step) -> {
			List<ContainerSummary> replicas = existing.getOrDefault(step.service(), List.of());
			if (replicas.stream().noneMatch((row) -> row.status().equals("running"))) {
				return step;
			}
			if (step.is(Action.RECREATE)) {
				return new ReplacementOrder(model, steps, existing, this.hosts.spans(model)).choose(step,
						image.apply(model.imageOf(step.service())), plan.shares(step.service()));
			}
			return (step.is(Action.KEEP) && restarts(step.service(), model, steps))
					? step.with(Action.RESTART, null, null) : step;
		}).toList();
	}

	/**
	 * Decides which jobs run. A job that has succeeded runs again only if a service that
	 * depends on it changes.
	 */
	private static void planJobs(ComposeModel model, Map<String, List<ContainerSummary>> existing,
			Map<String, DeployStep> steps) {
		Set<String> needed = new HashSet<>();
		for (String service : model.levels().reversed().stream().flatMap(List::stream).toList()) {
			DeployStep step = Objects.requireNonNull(steps.get(service));
			if (step.is(Action.START) && model.isNeeded(service, Dependency.COMPLETED)) {
				boolean hasSucceeded = existing.getOrDefault(service, List.of())
					.stream()
					.allMatch((row) -> row.statusText().startsWith("Exited (0)"));
				step = step.with((hasSucceeded && !needed.contains(service)) ? Action.KEEP : Action.RUN, null, null);
				steps.put(service, step);
			}
			if (!step.is(Action.KEEP, Action.SCALE) || needed.contains(service)) {
				model.dependencies(service).forEach((dependency) -> needed.add(dependency.service()));
			}
		}
	}

	/**
	 * Whether {@code depends_on} asks to restart a service because this deploy replaces
	 * one of its dependencies.
	 */
	static boolean restarts(String service, ComposeModel model, Map<String, DeployStep> steps) {
		return model.dependencies(service)
			.stream()
			.filter(Dependency::restarts)
			.flatMap((dependency) -> Stream.ofNullable(steps.get(dependency.service())))
			.anyMatch((step) -> step.is(Action.RECREATE));
	}

	/**
	 * The state that a project should reach.
	 *
	 * @param files the files without those in which a service keeps its data
	 * @param hashes compose's hash of each service
	 * @param versions the versions of each service's files
	 * @param outdated the services whose files have changed, which compose does not
	 * notice
	 * @param changesNetwork whether compose must stop all containers to create a network
	 * again
	 */
	record Goal(ComposeModel model, Map<String, String> files, Map<String, String> hashes,
			Map<String, Map<String, String>> versions, Set<String> outdated, boolean changesNetwork,
			WaitingServices waiting) {

	}

}
