package com.deblox.dockermod.placement;

import java.util.List;

import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.index.ContainerEntry;
import com.deblox.dockermod.index.ContainerIndex;
import org.jspecify.annotations.Nullable;

/**
 * The ties of a container to the hosts of its compose project. If all its networks span
 * hosts, only files, devices, volumes, fixed ports and fixed addresses tie it to the
 * home.
 *
 * @param home the node to which the container must go, or {@code null}
 * @param replaced the container whose node it must get, or {@code null}
 * @param former the container whose node it should get, or {@code null}
 * @param service the service whose containers spread over the hosts, or {@code null}
 */
record ProjectTies(@Nullable NodeName home, @Nullable ContainerEntry replaced, @Nullable ContainerEntry former,
		SpreadStrategy.@Nullable Service service) {

	/**
	 * Finds the ties.
	 * @param home the home of the project, or {@code null} if the order has none
	 * @param replaced the container whose name the order takes, or {@code null}
	 */
	static ProjectTies of(ContainerOrder order, @Nullable NodeName home, @Nullable ContainerEntry replaced,
			OverlayHostFilter overlays, VolumeFilter volumes, PlacementProperties properties) {
		if (home == null || !overlays.spansHosts()) {
			return new ProjectTies(home, replaced, null, null);
		}
		if (volumes.allowsAll() && order.hostPaths().stream().allMatch(properties::isShared)
				&& PortFilter.HostPort.fixed(order.spec()).isEmpty()
				&& overlays.networks().stream().allMatch((network) -> order.addressIn(network).isEmpty())) {
			return new ProjectTies(null, null, replaced, new SpreadStrategy.Service(order.project(),
					order.spec().path("Labels").path(Labels.SERVICE).asString("")));
		}
		// a service that gets its first folder or port comes home
		boolean hadFiles = replaced != null
				&& (replaced.files() == null || !replaced.files().stream().allMatch(properties::isShared));
		return new ProjectTies(home, hadFiles ? replaced : null, null, null);
	}

	/** A changed service keeps its hosts, which have its image, if they can take it. */
	List<NodeName> prefer(List<NodeName> nodes, ContainerIndex containers) {
		return (this.former != null && containers.byId(this.former.id()) != null && nodes.contains(this.former.node()))
				? List.of(this.former.node()) : nodes;
	}

}
