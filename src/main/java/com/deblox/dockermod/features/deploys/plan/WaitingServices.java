package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.LostReplicas;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import org.jspecify.annotations.Nullable;

/**
 * Decides which services a deploy leaves alone, because they need a host that is
 * unavailable.
 *
 * @param hasHome whether the home of the project runs the deploy
 * @param lost the replicas on unavailable hosts
 * @param onFullHome the services with data on a home that is up, and whose disk is full.
 * Without such a home, it is {@code null}
 */
public record WaitingServices(ProjectId project, boolean hasHome, List<LostReplicas.Replica> lost,
		@Nullable Set<String> onFullHome) {

	public WaitingServices(ProjectId project, boolean hasHome, List<LostReplicas.Replica> lost) {
		this(project, hasHome, lost, null);
	}

	/**
	 * Notes that the home is up, and that only its disk keeps it from running the deploy.
	 */
	public WaitingServices withFullHome(List<ContainerSummary> containers) {
		return new WaitingServices(this.project, false, this.lost, containers.stream()
			.filter((row) -> ProjectContainers.nodeOf(row).value().equals(this.project.node())
					&& row.mounts().anyMatch((mount) -> mount.isWritable() && (mount.isBind() || mount.isVolume())))
			.map((row) -> row.label(Labels.SERVICE))
			.collect(Collectors.toSet()));
	}

	public Set<String> withLost(Set<String> services) {
		return Stream.concat(services.stream(), this.lost.stream().map(LostReplicas.Replica::service))
			.collect(Collectors.toSet());
	}

	/**
	 * Refuses a {@code WholeStart} that needs an unavailable host, because it can leave
	 * out no service.
	 */
	void checkRollsOut(boolean hasNoContainers, boolean changesNetwork) {
		Optional<String> obstacle = this.lost.stream().flatMap((one) -> Stream.ofNullable(one.obstacle())).findFirst();
		if ((hasNoContainers || changesNetwork) && (obstacle.isPresent() || !this.hasHome)) {
			throw refusal((changesNetwork ? "one of its networks changes, and "
					: "no available host has a container of it, and ") + obstacle.orElse("it" + needsHome()));
		}
	}

	/**
	 * Turns the steps that cannot run into {@link Action#WAIT}.
	 * @param outdated the services whose files have changed
	 * @throws EngineException if no service is left
	 */
	void mark(Map<String, DeployStep> steps, ComposeModel model, Set<String> outdated) {
		List<String> added = steps.values()
			.stream()
			.filter((step) -> step.is(Action.CREATE) && !withLost(Set.of()).contains(step.service()))
			.map(DeployStep::service)
			.toList();
		for (LostReplicas.Replica replica : this.lost) {
			DeployStep step = steps.getOrDefault(replica.service(),
					new DeployStep(replica.service(), Action.REMOVE, "", 0));
			String reason = (replica.obstacle() != null || step.containers() > 0) ? replica.obstacle() : replica.name()
					+ " cannot be removed, because its host is unavailable. Deploy again when it is back";
			if (reason != null && !model.keeps(replica.service())) {
				steps.put(step.service(), step.with(Action.WAIT, null, reason + "."));
			}
		}
		if (!this.hasHome) {
			steps.replaceAll((name, step) -> needsHome(step, model, outdated)
					? step.with(Action.WAIT, null, "It" + needsHome() + ".") : step);
		}
		for (long known = 0; known < waiting(steps).count();) {
			known = waiting(steps).count();
			steps.replaceAll((name, step) -> waiting(steps)
				.filter((other) -> !step.is(Action.KEEP, Action.WAIT) && isTied(name, other.service(), model))
				.findFirst()
				.map((other) -> step.with(Action.WAIT, null, "It changes only together with " + other.service() + "."))
				.orElse(step));
		}
		// a new service may be a dropped one under another name
		waiting(steps).map(DeployStep::service)
			.filter(added::contains)
			.findFirst()
			.ifPresent((next) -> steps.replaceAll((name, step) -> step.is(Action.REMOVE)
					? step.with(Action.WAIT, null, "It stays until " + next + " can start.") : step));
		if (waiting(steps).count() == steps.size()) {
			throw refusal("all its services must wait.\n" + describe(waiting(steps).toList()));
		}
	}

	private static Stream<DeployStep> waiting(Map<String, DeployStep> steps) {
		return steps.values().stream().filter((step) -> step.is(Action.WAIT));
	}

	/**
	 * Whether a service would get a container that is tied to the home, or new files in
	 * the home's folder.
	 */
	private boolean needsHome(DeployStep step, ComposeModel model, Set<String> outdated) {
		ComposeService service = model.service(step.service());
		if (step.is(Action.CREATE)) {
			return service.has("devices") || service.has("network_mode") || service.usesHostGateway()
					|| service.publishedPorts().findAny().isPresent()
					|| service.mounts()
						.map(ComposeMount::source)
						.anyMatch((source) -> !source.isEmpty() && !source.endsWith(FileVolume.KEY));
		}
		return step.is(Action.RECREATE) && ((outdated.contains(step.service()) && model.mountsFolder(step.service()))
				|| (this.onFullHome != null && this.onFullHome.contains(step.service())));
	}

	/**
	 * An init service runs only if what it needs is there, and if the services that need
	 * it change with it.
	 */
	private static boolean isTied(String service, String waiting, ComposeModel model) {
		boolean isInitService = model.isNeeded(service, Dependency.COMPLETED);
		return model.dependencies(service)
			.stream()
			.anyMatch((one) -> one.service().equals(waiting)
					&& (isInitService || List.of(Dependency.COMPLETED, Dependency.HEALTHY).contains(one.condition())))
				|| (isInitService
						&& model.dependencies(waiting).stream().anyMatch((one) -> one.service().equals(service)));
	}

	public static String describe(List<DeployStep> waiting) {
		return waiting.stream().map((step) -> step.service() + ": " + step.reason()).collect(Collectors.joining("\n"));
	}

	private String needsHome() {
		if (this.onFullHome != null) {
			return " needs " + this.project.node()
					+ ", the project's home, whose disk is full. 'dockermod problems' shows what takes the room";
		}
		return " needs " + this.project.node() + ", the project's home, which is unavailable. Bring "
				+ this.project.node() + " back, restore its projects with 'dockermod nodes recover "
				+ this.project.node() + "', or give up its containers with 'dockermod nodes unregister "
				+ this.project.node() + "'";
	}

	private EngineException refusal(String reason) {
		return new EngineException(ErrorCode.NODE_LOST, null,
				"The project " + this.project.name() + " cannot be deployed now: " + reason);
	}

}
