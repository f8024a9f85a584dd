package com.deblox.dockermod.features.deploys.rollout;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.deploys.plan.Obstacle;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;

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

	private final List<Dropped> dropped = new CopyOnWriteArrayList<>();

	RolloutSites(ComposeModel model, RolloutState state, NewReplicas fresh, OldReplicas old, SiteRoutes routes) {
		this.model = model;
		this.state = state;
		this.fresh = fresh;
		this.old = old;
		this.routes = routes;
	}

	SiteRoutes.Arrival expectReplacements(String service) {
		return this.routes.expectReplacements(this.state.replicas(service));
	}

	void awaitRequests(SiteRoutes.Arrival arrival, String service, List<String> ids) {
		try {
			arrival.await(ids, this.state.client());
		}
		catch (DaemonError ex) {
			throw DeployFailure.ofServices(List.of(service),
					"The new version of " + service + " gets no requests, because " + ex.getMessage() + ".");
		}
	}

	/** Finds the dropped services whose requests pass to others. */
	void prepare(List<DeployStep> plan) {
		plan.stream().filter((step) -> step.is(DeployStep.Action.REMOVE)).forEach(this::prepareRemoval);
	}

	private void prepareRemoval(DeployStep step) {
		List<ContainerDetails> replicas = this.state.replicas(step.service());
		if (replicas.isEmpty()) {
			return;
		}
		List<String> replacements = this.model.services()
			.keySet()
			.stream()
			.filter((name) -> this.routes.covers(this.model.entry("services", name).path("labels"),
					replicas.getFirst().labels()))
			.toList();
		if (replacements.isEmpty()) {
			return;
		}
		if (!step.limited() && replicas.stream().noneMatch(RolloutSites::holdsAnything)
				&& replacements.stream().allMatch(this::mayOverlap)) {
			this.dropped.add(new Dropped(replicas, replacements, expectReplacements(step.service())));
		}
		else if (replacements.stream().allMatch(this::exists)) {
			this.old.handOver(replicas, List.of());
		}
	}

	/** A new replacement may if it would also start first with the old name. */
	private boolean mayOverlap(String name) {
		ComposeService service = this.model.service(name);
		return exists(name) || (!service.has("container_name")
				&& Obstacle.findOfNew(service, this.fresh.plannedImage(name)).isEmpty());
	}

	private boolean exists(String service) {
		return !this.state.replicas(service).isEmpty();
	}

	/** Any service of the new version could need its data or its ports. */
	private static boolean holdsAnything(ContainerDetails replica) {
		return replica.mounts().anyMatch(MountPoint::isWritable) || !replica.settings().portBindings().isEmpty();
	}

	/** Returns the ids of the old containers that are retired, or will be at the end. */
	Set<String> outgoing() {
		Set<String> ids = new HashSet<>(this.state.retired());
		this.dropped.forEach((site) -> site.replicas().forEach((one) -> ids.add(one.id())));
		return ids;
	}

	/**
	 * Stops the replicas of the dropped services once their replacements get requests.
	 * @param created the ids of the new containers of all services
	 */
	void handOver(Collection<String> created) {
		for (Dropped site : this.dropped) {
			site.replacements()
				.forEach((replacement) -> awaitRequests(site.arrival(), replacement,
						created.stream()
							.filter((id) -> this.state.client().inspect(id).label(Labels.SERVICE).equals(replacement))
							.toList()));
			this.old.handOver(site.replicas(), List.of());
		}
	}

	/**
	 * A dropped service whose address another service takes. Other dropped services stop
	 * first, but this one serves until its replacement does.
	 */
	private record Dropped(List<ContainerDetails> replicas, List<String> replacements, SiteRoutes.Arrival arrival) {
	}

}
