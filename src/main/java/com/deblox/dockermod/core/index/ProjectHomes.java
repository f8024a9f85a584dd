package com.deblox.dockermod.core.index;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Finds the present home of a container's project, since its label keeps the first one.
 */
record ProjectHomes(Nodes nodes, ContainerIndex containers, ResourceIndex resources) {

	/**
	 * Follows a rename of the home. If the home is gone for good, the containers that
	 * share an overlay agree on one heir: the one that any of them has already, or else
	 * the first of their nodes by name.
	 */
	NodeName of(ContainerEntry entry) {
		NodeName home = this.nodes.presentName(entry.home(), entry.created());
		if (!this.nodes.isGone(home)) {
			return home;
		}
		// a container outside the overlays, such as a sidecar, gets the heir of the
		// others
		List<ContainerEntry> parts = Stream
			.concat(Stream.of(entry), this.containers.byProject(entry.project()).stream())
			.filter((part) -> isInOverlay(part) && isKnown(part.node()))
			.toList();
		return parts.stream()
			.map(ContainerEntry::home)
			.filter(this::isKnown)
			.min(Comparator.naturalOrder())
			.or(() -> parts.stream().map(ContainerEntry::node).min(Comparator.naturalOrder()))
			.orElse(home);
	}

	private boolean isInOverlay(ContainerEntry entry) {
		return entry.networks().stream().anyMatch((network) -> !this.resources.overlays(network).isEmpty());
	}

	private boolean isKnown(NodeName node) {
		return this.nodes.find(node) != null;
	}

}
