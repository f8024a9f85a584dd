package com.deblox.dockermod.features.deploys.rollout;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.deploys.plan.Obstacle;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import tools.jackson.databind.JsonNode;

/**
 * Keeps the sites of a rollout up: an old replica stops only after the ingress hosts have
 * reached the new ones before it. Thread-safe.
 */
final class RolloutSites {

	private final ComposeModel model;

	private final RolloutState state;

	private final NewReplicas fresh;

	private final OldReplicas old;

	private final SiteRoutes routes;

	private final List<Renamed> renamed = new CopyOnWriteArrayList<>();

	RolloutSites(ComposeModel model, RolloutState state, NewReplicas fresh, OldReplicas old, SiteRoutes routes) {
		this.model = model;
		this.state = state;
		this.fresh = fresh;
		this.old = old;
		this.routes = routes;
	}

	SiteRoutes.Arrival expectSuccessors(String service) {
		return this.routes.expectSuccessors(this.state.replicas(service));
	}

	void awaitRequests(SiteRoutes.Arrival arrival, String service, List<String> ids) {
		try {
			arrival.await(ids, this.state.client());
		}
		catch (DaemonError ex) {
			throw new DeployFailure(
					"The new version of " + service + " gets no requests, because " + ex.getMessage() + ".");
		}
	}

	void findRenamed(List<DeployStep> plan) {
		plan.stream()
			.filter((step) -> step.is(DeployStep.Action.REMOVE) && !step.limited())
			.forEach((step) -> findSuccessor(step.service()).ifPresent(this.renamed::add));
	}

	/** Finds a successor that would also start first if it had the old name. */
	private Optional<Renamed> findSuccessor(String dropped) {
		List<ContainerDetails> replicas = this.state.replicas(dropped);
		if (replicas.isEmpty() || replicas.stream().anyMatch(RolloutSites::holdsAnything)) {
			return Optional.empty();
		}
		String domains = replicas.getFirst().label(Labels.DOMAIN);
		return this.model.services().keySet().stream().filter((name) -> {
			JsonNode service = this.model.entry("services", name);
			return this.routes.shareAddress(domains, ComposeModel.text(service.path("labels").path(Labels.DOMAIN)))
					&& !service.has("container_name")
					&& Obstacle.findOfNew(service, this.fresh.plannedImage(name)).isEmpty();
		}).findFirst().map((name) -> new Renamed(replicas, name, expectSuccessors(dropped)));
	}

	/** Any service of the new version could need its data or its ports. */
	private static boolean holdsAnything(ContainerDetails replica) {
		return replica.mounts().anyMatch(MountPoint::isWritable) || !replica.settings().portBindings().isEmpty();
	}

	/** Returns the ids of the old containers that are retired, or will be at the end. */
	Set<String> outgoing() {
		Set<String> ids = new HashSet<>(this.state.retired());
		this.renamed.forEach((site) -> site.replicas().forEach((one) -> ids.add(one.id())));
		return ids;
	}

	/**
	 * Stops the replicas of the renamed services once their successors get requests.
	 * @param created the ids of the new containers of all services
	 */
	void handOver(Collection<String> created) {
		for (Renamed site : this.renamed) {
			awaitRequests(site.arrival(), site.successor(),
					created.stream()
						.filter((id) -> this.state.client().inspect(id).label(Labels.SERVICE).equals(site.successor()))
						.toList());
			this.old.handOver(site.replicas(), List.of());
		}
	}

	/**
	 * A dropped service whose address another service takes. Other dropped services stop
	 * first, but this one serves until its successor does.
	 */
	private record Renamed(List<ContainerDetails> replicas, String successor, SiteRoutes.Arrival arrival) {
	}

}
