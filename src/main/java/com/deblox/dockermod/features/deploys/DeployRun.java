package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.compose.ComposeModel;
import org.jspecify.annotations.Nullable;

/**
 * One run of a deploy, after its files are saved: it pulls, plans, and keeps the new
 * containers only if all of them run.
 */
final class DeployRun {

	private final Deployer.Run run;

	private final Deployer.Parts parts;

	private final DeployOrder order;

	private final DraftChecker.Loaded loaded;

	DeployRun(Deployer.Run run, DeployOrder order, DraftChecker.Loaded loaded) {
		this.run = run;
		this.parts = run.parts();
		this.order = order;
		this.loaded = loaded;
	}

	/**
	 * Runs the deploy.
	 * @param keepFiles runs if the containers have the new files
	 * @param restoreFiles runs if they have the former ones
	 * @return the error, or {@code null}
	 */
	@Nullable String run(DeployPlanner planner, Runnable keepFiles, Runnable restoreFiles) throws InterruptedException {
		Map<String, List<ContainerSummary>> existing;
		List<ComposePlan.Step> plan;
		try {
			this.parts.images().pull(this.run.model(), this.order.images(), this.run.context(), this.run.progress());
			existing = list();
			plan = planner.plan(this.loaded.goal(), existing, this.run.context());
		}
		catch (DaemonError | EngineException ex) {
			restoreFiles.run();
			throw ex;
		}
		this.run.progress().add(Map.of("plan", plan));
		boolean isAtOnce = existing.isEmpty() || this.loaded.goal().changesNetwork();
		String error = isAtOnce ? upAtOnce(plan, existing) : rollOut(plan, existing, restoreFiles);
		if (error != null) {
			return error;
		}
		keepFiles.run();
		// a service that already failed before the deploy causes no rollback, but the
		// deploy reports it as an error
		return isAtOnce ? null
				: this.parts.containers()
					.health(this.run.project(), list(), this.run.context())
					.await(rows().stream().filter((row) -> !isWell(row)).toList(), this.run.progress());
	}

	private boolean isWell(ContainerSummary row) {
		ContainerDetails container = this.parts.containers().client(this.run.context()).inspect(row.id());
		return container.isWell() || this.run.model().isNeeded(row.label(Labels.SERVICE), Dependency.COMPLETED);
	}

	private Map<String, List<ContainerSummary>> list() {
		return this.parts.containers().list(this.run.project(), this.run.context());
	}

	/** Lists the containers of the model's services. */
	private List<ContainerSummary> rows() {
		return list().entrySet()
			.stream()
			.filter((service) -> this.run.model().services().containsKey(service.getKey()))
			.flatMap((service) -> service.getValue().stream())
			.filter((row) -> !TemporaryName.isRetired(row.name()))
			.toList();
	}

	/**
	 * Runs one {@code compose up} for the whole project, without a rollback. Containers
	 * that fail stay, so that the user can read their logs.
	 */
	private @Nullable String upAtOnce(List<ComposePlan.Step> plan, Map<String, List<ContainerSummary>> existing)
			throws InterruptedException {
		// remove the containers of dropped services first, because compose removes them
		// last, and they would keep a changed network in use
		EngineClient client = this.parts.containers().client(this.run.context());
		Concurrently.forEach(plan.stream()
			.filter((step) -> step.is("remove"))
			.flatMap((step) -> existing.getOrDefault(step.service(), List.of()).stream())
			.toList(), (row) -> {
				client.stop(client.inspect(row.id()));
				client.remove(row.id(), false);
				this.run.progress().print(row.name(), "Removed");
			});
		String error = this.parts.runs()
			.call(this.run.model()
				.command("up", "--detach", "--no-build", "--pull=never", "--remove-orphans",
						"--force-recreate=" + !existing.isEmpty()),
					this.run.context().caller(), UnaryOperator.identity(), this.run.progress()::print);
		ServiceHealth health = this.parts.containers().health(this.run.project(), existing, this.run.context());
		error = (error != null) ? health.explain(error, rows()) : health.await(rows(), this.run.progress());
		if (error == null) {
			succeed(describe(null));
		}
		return error;
	}

	private @Nullable String rollOut(List<ComposePlan.Step> plan, Map<String, List<ContainerSummary>> existing,
			Runnable restoreFiles) {
		EngineClient client = this.parts.containers().client(this.run.context());
		Set<String> overlapping = plan.stream()
			.filter((step) -> UpdateConfig.START_FIRST.equals(step.order()))
			.map(ComposePlan.Step::service)
			.collect(Collectors.toSet());
		List<ContainerDetails> before = new ArrayList<>();
		List<Deploy.Replica> replicas = new ArrayList<>();
		for (ContainerSummary row : existing.values().stream().flatMap(List::stream).toList()) {
			ContainerDetails one = client.inspect(row.id());
			String service = one.label(Labels.SERVICE);
			if (!TemporaryName.original(one.name()).equals(one.name())) {
				restoreFiles.run();
				return one.name() + " is part of an update or a move that goes on: wait for its end";
			}
			before.add(one);
			replicas.add(new Deploy.Replica(one.name(), ProjectContainers.nodeOf(row).value(),
					one.isRunningOrRestarting() && !this.run.model().isNeeded(service, Dependency.COMPLETED),
					one.restartPolicy(), overlapping.contains(service)));
		}
		Deploy.Journal journal = new Deploy.Journal(RequestId.random().value(), this.run.context().caller().toText(),
				replicas);
		Deploy deploy = describe(journal);
		this.parts.history().put(deploy);
		try {
			new Rollout(this.run, new Project(before), journal).run(plan);
		}
		catch (DaemonError | EngineException ex) {
			this.run.progress().print("Rolling back");
			try {
				// restore the files first, because the old containers mount them
				restoreFiles.run();
			}
			catch (EngineException failure) {
				this.run.progress().print("The former files are not back: " + failure.getMessage());
			}
			String left = new DeploySettlement(this.parts, deploy, this.run.context().id(), this.run.progress())
				.run(false);
			return ex.getMessage() + "\n" + ((left == null)
					? "The deploy is rolled back: all services are as they were."
					: "The rollback is not complete, because of " + left + ". 'dockermod ps -a' shows the containers.");
		}
		return succeed(deploy);
	}

	private Deploy describe(Deploy.@Nullable Journal journal) {
		DeployHistory history = this.parts.history();
		long last = history.of(this.run.project()).stream().mapToLong(Deploy::number).findFirst().orElse(0);
		return new Deploy(this.run.project(), last + 1, Deploy.State.RUNNING, 0, history.now(),
				this.run.context().caller().name(), this.order.rollbackTo(), this.loaded.layout(),
				this.loaded.goal().files(), Map.of(), this.loaded.goal().versions(), Map.of(), journal);
	}

	/**
	 * Records the deploy as done, and removes the old containers. The history does not
	 * keep a deploy with the same files and images as the last one.
	 */
	private @Nullable String succeed(Deploy running) {
		DeployHistory history = this.parts.history();
		List<Deploy> earlier = history.of(this.run.project());
		Map<String, List<ContainerSummary>> now = list();
		Deploy deploy = running.succeeded(
				this.parts.images().describe(this.loaded.images(), now, this.order.sent() != null, this.run.context()),
				findOverlapping(now));
		history.put(deploy);
		String left = (deploy.journal() != null)
				? new DeploySettlement(this.parts, deploy, this.run.context().id(), this.run.progress()).run(false)
				: null;
		if (left == null && !earlier.isEmpty() && earlier.getFirst().files().equals(deploy.files())
				&& ids(earlier.getFirst()).equals(ids(deploy))) {
			history.put(deploy.forgotten());
		}
		this.parts.images().release(history.trim(this.run.project()), history.all());
		return (left == null) ? null : "The new version runs, and an old container is left: " + left;
	}

	/**
	 * Finds the services whose new replicas can start first. The history stores them for
	 * moves, because the containers do not show {@code update_config}.
	 */
	private Map<String, String> findOverlapping(Map<String, List<ContainerSummary>> now) {
		ComposeModel model = this.run.model();
		ComposePlan plan = new ComposePlan(model, now);
		Map<String, String> hashes = new TreeMap<>();
		model.services().forEach((name, service) -> {
			List<ContainerSummary> rows = now.getOrDefault(name, List.of())
				.stream()
				.filter((row) -> !TemporaryName.isRetired(row.name()))
				.toList();
			if (!rows.isEmpty() && Obstacle
				.find(service, this.parts.containers().inspect(rows.getFirst(), this.run.context()).image(), rows,
						plan.shares(name))
				.isEmpty()) {
				hashes.put(name, rows.getFirst().label(Labels.CONFIG_HASH));
			}
		});
		return hashes;
	}

	private static List<String> ids(Deploy deploy) {
		return new TreeMap<>(deploy.images()).values().stream().map(Deploy.Image::id).toList();
	}

}
