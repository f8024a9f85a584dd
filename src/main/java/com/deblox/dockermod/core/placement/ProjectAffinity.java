package com.deblox.dockermod.core.placement;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import org.jspecify.annotations.Nullable;

/**
 * The ties of a container to the hosts of its compose project. If all its networks span
 * hosts, only files, devices, volumes, fixed ports, fixed addresses and
 * {@code host-gateway} tie it to the home.
 *
 * @param home the node to which the container must go, or {@code null}
 * @param replaced the container whose node it must get, or {@code null}
 * @param former the container whose node it should get, or {@code null}
 * @param service the service whose replicas spread over the hosts, or {@code null}
 */
record ProjectAffinity(@Nullable NodeName home, @Nullable ContainerEntry replaced, @Nullable ContainerEntry former,
		SpreadStrategy.@Nullable Service service) {

	/** Returns the ties of an order that cannot spread. */
	static ProjectAffinity toHome(@Nullable NodeName home, @Nullable ContainerEntry replaced) {
		return new ProjectAffinity(home, replaced, null, null);
	}

	/**
	 * Finds the ties of a container whose networks all span hosts.
	 * @param home the home of the project
	 * @param replaced the container whose name the order takes, or {@code null}
	 * @param chosen the nodes that the rules of the client allow
	 */
	static ProjectAffinity of(CreateOrder order, NodeName home, @Nullable ContainerEntry replaced, List<Node> chosen,
			VolumeFilter volumes, PlacementProperties properties, DaemonQueries daemons) {
		String service = order.request().label(Labels.SERVICE);
		boolean needsHome = !order.hostPaths().stream().allMatch(properties::isShared)
				|| !PortFilter.HostPort.fixed(order.spec()).isEmpty();
		if (!needsHome && volumes.allowsAll()
				&& order.networks().stream().allMatch((network) -> order.addressIn(network).isEmpty())) {
			SpreadStrategy.Service replicas = new SpreadStrategy.Service(order.project(), service);
			ProjectAffinity tied = ofHostGateway(order, replicas, home, replaced, chosen, daemons);
			return (tied != null) ? tied : new ProjectAffinity(null, null, replaced, replicas);
		}
		if (replaced == null || replaced.files() == null || !replaced.files().stream().allMatch(properties::isShared)) {
			return toHome(home, replaced);
		}
		if (canDoWithout(home, order, chosen, volumes, properties)) {
			// as after a failover: the port stays with the container until the home is
			// back
			return toHome(home, replaced);
		}
		// a service that gets its first folder or port moves to the home node
		if (needsHome && !replaced.node().equals(home) && order.volumes().stream().anyMatch(DockerFormat::isId)
				&& chosen.stream().anyMatch((node) -> node.name().equals(home))) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The service " + service + " has anonymous volumes on " + replaced.node()
							+ ", and now needs the files or ports of " + home + ": add constraint:node=="
							+ replaced.node() + " to its environment, or give up their data with --renew-anon-volumes");
		}
		return toHome(home, null);
	}

	/**
	 * A replica that reaches another host through {@code host-gateway} already stays
	 * there, and its service does not wait for an unavailable home.
	 * @return the ties, or {@code null} if the container has none
	 */
	private static @Nullable ProjectAffinity ofHostGateway(CreateOrder order, SpreadStrategy.Service service,
			NodeName home, @Nullable ContainerEntry replaced, List<Node> chosen, DaemonQueries daemons) {
		if (!order.request().settings().usesHostGateway()
				|| chosen.stream().noneMatch((node) -> node.name().equals(home))) {
			return null;
		}
		List<NodeName> available = chosen.stream().filter(Placement::isAvailable).map(Node::name).toList();
		if (replaced != null && !replaced.node().equals(home) && available.contains(replaced.node())
				&& daemons.mayUseHostGateway(replaced)) {
			return toHome(home, replaced);
		}
		boolean needsHome = available.contains(home)
				|| replicasOf(service, daemons.index()).stream().allMatch((replica) -> replica.node().equals(home));
		return needsHome ? toHome(home, null) : null;
	}

	/** Whether the home is unavailable, and the order needs none of its files. */
	private static boolean canDoWithout(NodeName home, CreateOrder order, List<Node> chosen, VolumeFilter volumes,
			PlacementProperties properties) {
		return order.hostPaths().stream().allMatch(properties::isShared) && volumes.allowsAll() && chosen.stream()
			.anyMatch((node) -> node.name().equals(home) && (node.state() != NodeState.UP || node.draining()));
	}

	/**
	 * A changed service keeps its hosts, which have its image, as long as none has two
	 * replicas more than another. Compose replaces several replicas at once, so each one
	 * computes the hosts of all, with the same result.
	 */
	List<NodeName> prefer(List<NodeName> nodes, ContainerIndex containers) {
		if (this.former == null || this.service == null
				|| containers.on(this.former.node(), this.former.id()) == null) {
			return nodes;
		}
		List<ContainerEntry> replicas = replicasOf(this.service, containers);
		List<NodeName> hosts = new ArrayList<>(replicas.stream().map(ContainerEntry::node).toList());
		for (ContainerEntry replica : replicas) {
			hosts.remove(replica.node());
			NodeName host = Collections.min(nodes, Comparator
				.comparingInt((NodeName node) -> Collections.frequency(hosts, node))
				.thenComparing((node) -> !node.equals(replica.node()))
				// the loads change meanwhile, and by their names one host would get all
				// services
				.thenComparing(
						(node) -> UUID.nameUUIDFromBytes((replica.name() + node).getBytes(StandardCharsets.UTF_8))));
			if (replica.id().equals(this.former.id())) {
				return (replicas.size() > 1 || host.equals(replica.node())) ? List.of(host) : nodes;
			}
			hosts.add(host);
		}
		return nodes.contains(this.former.node()) ? List.of(this.former.node()) : nodes;
	}

	/**
	 * Lists the replicas by their numbers. A replacement counts once the old one has lost
	 * its name.
	 */
	private static List<ContainerEntry> replicasOf(SpreadStrategy.Service service, ContainerIndex containers) {
		Map<String, ContainerEntry> replicas = new TreeMap<>(
				Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
		for (ContainerEntry one : containers.byProject(service.project())) {
			Set<ReplicaTrait> traits = ReplicaTrait.of(one);
			if (service.name().equals(one.labels().get(Labels.SERVICE)) && !TemporaryName.isRetired(one.name())
					&& (traits == null || !traits.contains(ReplicaTrait.ONE_OFF))) {
				replicas.merge(TemporaryName.withoutComposePrefix(one.name()), one,
						(first, second) -> TemporaryName.hasComposePrefix(first.name()) ? second : first);
			}
		}
		return List.copyOf(replicas.values());
	}

}
