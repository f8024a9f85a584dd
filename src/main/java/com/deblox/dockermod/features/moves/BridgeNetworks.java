package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * The networks of one host that do not span hosts. A move keeps containers with a
 * failover policy together if they share such a network.
 *
 * @param ids the ids of the networks by their names, without those that every daemon has
 * @param overlays the names of the other networks
 */
record BridgeNetworks(Map<String, String> ids, Set<String> overlays) {

	BridgeNetworks(Map<String, String> ids) {
		this(ids, Set.of());
	}

	static BridgeNetworks of(DataHost host) {
		Map<Boolean, List<NetworkDetails>> spanning = host.get("networks")
			.valueStream()
			.map(NetworkDetails::new)
			.filter((network) -> !ContainerEntry.PREDEFINED_NETWORKS.contains(network.name()))
			.collect(Collectors.partitioningBy((network) -> Overlay.of(network.json()) != null));
		return new BridgeNetworks(
				spanning.getOrDefault(false, List.of())
					.stream()
					.collect(Collectors.toMap(DockerObject::name, DockerObject::id, (one, other) -> one)),
				spanning.getOrDefault(true, List.of()).stream().map(DockerObject::name).collect(Collectors.toSet()));
	}

	boolean isInOverlay(ContainerView container) {
		return container.networks().anyMatch(this.overlays::contains);
	}

	static boolean hasPolicy(ContainerView container) {
		return !container.label(Labels.FAILOVER).isEmpty();
	}

	/**
	 * Returns a container's bridge networks. It compares their ids, because a stopped
	 * container still names a removed network, and anybody can reuse that name.
	 */
	Stream<String> joinedBy(ContainerView container) {
		return container.networks().filter(this.ids::containsKey).filter((name) -> {
			String id = container.endpoint(name).networkId();
			return id.isEmpty() || id.equals(this.ids.get(name));
		});
	}

	boolean connect(ContainerView container, ContainerView other) {
		return joinedBy(container).anyMatch((name) -> joinedBy(other).anyMatch(name::equals));
	}

	/** Whether the move of a container takes a standalone container along. */
	boolean ties(ContainerView container, ContainerView other) {
		return hasPolicy(container) && hasPolicy(other) && other.label(Labels.PROJECT).isEmpty()
				&& connect(container, other);
	}

}
