package com.deblox.dockermod.core.placement;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.BrokenPaths;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import org.jspecify.annotations.Nullable;

/**
 * Excludes the nodes that cannot have the overlays of a container, or cannot give it its
 * fixed address there. It queries the nodes only for orders with overlays.
 */
final class OverlayHostFilter implements PlacementFilter {

	private final CreateOrder order;

	private final ResourceIndex resources;

	private final DaemonQueries daemons;

	/** The overlays of the order by name, as each of their hosts has them. */
	private final Map<String, Map<NodeName, Overlay>> overlays = new LinkedHashMap<>();

	private final Map<NodeName, OverlayHost> hosts = new HashMap<>();

	OverlayHostFilter(CreateOrder order, ResourceIndex resources, DaemonQueries daemons) {
		this.order = order;
		this.resources = resources;
		this.daemons = daemons;
		for (String network : order.networks()) {
			Map<NodeName, Overlay> copies = resources.overlays(network);
			copies.keySet().retainAll(resources.nodes(ResourceEntry.Kind.NETWORK, network, order.caller()));
			if (!copies.isEmpty()) {
				this.overlays.put(network, copies);
			}
		}
	}

	/** Returns the networks of the order that tie it to no host. */
	Set<String> networks() {
		return this.overlays.keySet();
	}

	/** Whether the order has networks, and all of them span hosts. */
	boolean spansHosts() {
		return !this.overlays.isEmpty() && networks().containsAll(this.order.networks())
				&& !(ApiVersion.connectsLater(this.order.version()) && hasProjectOtherNetworks());
	}

	private boolean hasProjectOtherNetworks() {
		return !this.order.project().isEmpty() && this.resources.networks()
			.stream()
			.anyMatch((entry) -> entry.project().equals(this.order.project())
					&& (entry.network() == null || entry.network().overlay() == null));
	}

	/**
	 * Returns the filter for fixed addresses, which takes precedence over the home of a
	 * project.
	 */
	PlacementFilter addresses() {
		Map<NodeName, String> owners = new HashMap<>();
		this.overlays.forEach((network, copies) -> copies.forEach((node, copy) -> {
			if (copy.addresses().contains(this.order.addressIn(network))) {
				owners.put(node,
						"its address " + this.order.addressIn(network) + " belongs to " + node + ", which has "
								+ copy.addresses() + " of the network " + network
								+ " (a fixed address outside the network's --ip-range works on any host)");
			}
		}));
		return new PlacementFilter() {
			@Override
			public String name() {
				return "address";
			}

			@Override
			public @Nullable String refuse(Node node) {
				return owners.entrySet()
					.stream()
					.filter((owner) -> !owner.getKey().equals(node.name()))
					.map(Map.Entry::getValue)
					.findFirst()
					.orElse(null);
			}
		};
	}

	/**
	 * Finds the hosts whose containers miss others in the overlays, each with the reason.
	 */
	Map<NodeName, String> findCutOff(@Nullable BrokenPaths paths, @Nullable NodeName home, ContainerIndex containers) {
		return findCutOff(networks(), paths, home, containers);
	}

	static Map<NodeName, String> findCutOff(Collection<String> networks, @Nullable BrokenPaths paths,
			@Nullable NodeName home, ContainerIndex containers) {
		Map<NodeName, String> reasons = new HashMap<>();
		if (paths != null) {
			networks.forEach((network) -> reasons.putAll(paths.findCutOff(network, home,
					(node) -> containers.byNetwork(network).filter((one) -> one.node().equals(node)).count())));
		}
		return reasons;
	}

	/**
	 * Finds the hosts that have no address left in one of the overlays, each with the
	 * reason. A one-off container holds its address only while it runs.
	 */
	Map<NodeName, String> findFull(ContainerIndex containers) {
		Map<NodeName, String> reasons = new HashMap<>();
		this.overlays.forEach((network, copies) -> {
			Map<NodeName, Long> used = containers.byNetwork(network)
				.filter((one) -> one.isRunning() || !one.has(ReplicaTrait.ONE_OFF))
				.collect(Collectors.groupingBy(ContainerEntry::node, Collectors.counting()));
			copies.forEach((node, copy) -> {
				if (this.order.addressIn(network).isEmpty() && used.getOrDefault(node, 0L) >= copy.capacity()) {
					reasons.put(node, "its share of the network " + network + " has no free address");
				}
			});
		});
		return reasons;
	}

	@Override
	public String name() {
		return "overlay";
	}

	@Override
	public void prepare(List<Node> nodes) {
		List<Node> newcomers = nodes.stream().filter((node) -> !hasAll(node)).toList();
		if (!newcomers.isEmpty()) {
			String ids = this.overlays.values()
				.stream()
				.flatMap((copies) -> copies.values().stream())
				.map(Overlay::id)
				.distinct()
				.collect(Collectors.joining(","));
			for (NodeResponse response : this.daemons.getPrivileged(newcomers,
					OverlayHost.PATH.with(OverlayHost.NETWORKS, ids))) {
				OverlayHost host = OverlayHost.of(response);
				if (host != null) {
					this.hosts.put(response.node(), host);
				}
			}
		}
	}

	private boolean hasAll(Node node) {
		return this.overlays.values().stream().allMatch((copies) -> copies.containsKey(node.name()));
	}

	@Override
	public @Nullable String refuse(Node node) {
		OverlayHost host = this.hosts.get(node.name());
		for (Map.Entry<String, Map<NodeName, Overlay>> network : this.overlays.entrySet()) {
			Map<NodeName, Overlay> copies = network.getValue();
			if (!copies.containsKey(node.name())) {
				Overlay overlay = copies.values().iterator().next();
				String reason = (host != null) ? host.refuse(overlay) : "it did not answer";
				reason = (copies.size() >= overlay.slices()) ? "other hosts have all its addresses" : reason;
				if (this.resources.nodes(ResourceEntry.Kind.NETWORK, network.getKey()).contains(node.name())
						&& !this.resources.overlays(network.getKey()).containsKey(node.name())) {
					reason = "it has another network of this name: remove that one at its Docker engine";
				}
				if (reason != null) {
					return "it cannot have the network " + network.getKey() + ", because " + reason;
				}
			}
		}
		return null;
	}

}
