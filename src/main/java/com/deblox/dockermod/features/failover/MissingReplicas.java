package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.projects.LostReplicas;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.leases.LeaseProperties;

/**
 * Finds the replicas of a compose project that compose cannot see, because their hosts
 * are unavailable.
 *
 * @param copies the containers with a failover policy
 * @param leftovers the containers that are already replaced
 */
record MissingReplicas(Cluster cluster, ContainerIndex containers, ResourceIndex resources, Locations locations,
		CopyRecords copies, Leftovers leftovers) implements LostReplicas {

	private static final Duration PING_TIME = Duration.ofSeconds(30);

	@Override
	public List<Replica> find(String project, NodeName home, RequestContext context) {
		if (!home.equals(this.cluster.self()) && this.locations.copy(project, this.cluster.self()) != null) {
			throw new EngineException(ErrorCode.NODE_LOST, home,
					home + " is unavailable, and other hosts have separate projects "
							+ "of the same name, so no node can deploy in its place: bring " + home + " back");
		}
		return find(project, EngineRequest.of("GET", DockerPath.of("_ping"), context, Deadline.in(PING_TIME)))
			.replicas()
			.stream()
			.map((one) -> new Replica(one.container().name(), MissingReplica.serviceOf(one.container()),
					Optional.ofNullable(one.obstacle()).map(one::explain).orElse(null)))
			.toList();
	}

	/**
	 * Finds the missing replicas of a project.
	 * @param project the project, as the index names it
	 */
	Found find(String project, EngineRequest request) {
		Map<NodeName, NodeState> unavailable = unavailable(replicas(project, request), request);
		if (unavailable.isEmpty()) {
			return new Found(List.of(), false);
		}
		// read the index again, because a container may have failed over during the wait
		// for the hosts
		List<ContainerEntry> replicas = replicas(project, request);
		List<ContainerEntry> present = replicas.stream().filter((one) -> !unavailable.containsKey(one.node())).toList();
		return new Found(replicas.stream()
			.filter((one) -> unavailable.containsKey(one.node()))
			.map((one) -> describe(one, unavailable.get(one.node()) == NodeState.LOST, present))
			.toList(), present.stream().anyMatch(ContainerEntry::isRunning));
	}

	private List<ContainerEntry> replicas(String project, EngineRequest request) {
		Locations.ProjectCopy meant = this.locations.copy(project, this.cluster.self());
		return this.containers.byProject(project)
			.stream()
			.filter((one) -> request.caller().owns(one.owner()))
			.filter((one) -> meant == null || one.home().equals(meant.home()))
			.filter((one) -> !Objects.requireNonNullElse(ReplicaTrait.of(one), Set.<ReplicaTrait>of())
				.contains(ReplicaTrait.ONE_OFF))
			.filter((one) -> !this.copies.isSuperseded(one.node(), one.id()) && !this.leftovers.hasRecord(one))
			.toList();
	}

	/**
	 * Finds the unavailable hosts of some replicas. Pings them, because the cluster needs
	 * seconds to notice a loss, and waits as long as compose's own list would.
	 */
	private Map<NodeName, NodeState> unavailable(List<ContainerEntry> replicas, EngineRequest request) {
		List<NodeName> hosts = replicas.stream().map(ContainerEntry::node).distinct().toList();
		Map<NodeName, NodeState> unavailable = new HashMap<>();
		if (hosts.size() < 2 && replicas.stream().noneMatch(this::spansHosts)) {
			return unavailable;
		}
		this.cluster.nodes()
			.stream()
			.filter((node) -> hosts.contains(node.name()) && node.state() != NodeState.UP)
			.forEach((node) -> unavailable.put(node.name(), node.state()));
		EngineRequest ping = EngineRequest.of("GET", DockerPath.of("_ping"), request.context().privileged(),
				request.deadline());
		for (NodeResponse response : this.cluster
			.executeOn(hosts.stream().filter((host) -> !unavailable.containsKey(host)).toList(), ping)) {
			if (response instanceof NodeResponse.Failed failed && failed.failure().errorCode().isHostUnavailable()) {
				unavailable.put(Objects.requireNonNull(failed.node()),
						(failed.failure().errorCode() == ErrorCode.ENGINE_DOWN) ? NodeState.ENGINE_DOWN
								: NodeState.LOST);
			}
		}
		return unavailable;
	}

	private MissingReplica describe(ContainerEntry container, boolean isLost, List<ContainerEntry> present) {
		String service = MissingReplica.serviceOf(container);
		return new MissingReplica(container, isLost, isRestarting(container.node()), spansHosts(container),
				this.copies.find(container.node(), container.id()),
				present.stream().filter((other) -> MissingReplica.serviceOf(other).equals(service)).toList());
	}

	/**
	 * Whether a node was stopped so recently that it may come back. A failover waits for
	 * the same time.
	 */
	private boolean isRestarting(NodeName name) {
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.name().equals(name) && node.leaving())
			.anyMatch((node) -> !node.isLost()
					|| node.since().plus(LeaseProperties.PLANNED).toEpochMilli() > this.copies.now());
	}

	private boolean spansHosts(ContainerEntry container) {
		return !container.networks().isEmpty()
				&& container.networks().stream().noneMatch((network) -> this.resources.overlays(network).isEmpty());
	}

	/**
	 * The missing replicas of one project.
	 *
	 * @param othersRun whether others run, which a failing deploy would stop
	 */
	record Found(List<MissingReplica> replicas, boolean othersRun) {

		/**
		 * Refuses a deploy that could fail after it has replaced some containers.
		 * @param hasStopped whether the deploy has stopped containers
		 */
		void check(boolean hasStopped) {
			// a replaceable replica is at risk, too: a failing deploy would give it up
			// without starting its replacement
			boolean isAtRisk = this.othersRun || hasStopped
					|| this.replicas.stream().anyMatch((one) -> one.hazard() == null);
			for (MissingReplica replica : this.replicas) {
				String obstacle = replica.obstacle();
				if (isAtRisk && obstacle != null) {
					throw replica.refusal(obstacle);
				}
			}
		}

		/**
		 * Returns the containers that a new one replaces, or refuses it. Compose brings a
		 * service to its full number of replicas on the hosts that it sees, so any create
		 * replaces all missing replicas of the service. A name can also pass to another
		 * service.
		 */
		List<ContainerEntry> replacedBy(String service, String name) {
			List<ContainerEntry> replaced = new ArrayList<>();
			for (MissingReplica replica : this.replicas) {
				ContainerEntry container = replica.container();
				if (MissingReplica.serviceOf(container).equals(service) || container.names().contains(name)) {
					String hazard = replica.hazard();
					if (hazard != null) {
						throw replica.refusal(hazard);
					}
					replaced.add(container);
				}
			}
			return replaced;
		}

	}

}
