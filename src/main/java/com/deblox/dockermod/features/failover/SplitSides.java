package com.deblox.dockermod.features.failover;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;

/**
 * Tells a project's home whether the project may have a second home on the other side of
 * a split. A split and a dead host look alike. It answers from memory.
 */
public record SplitSides(Nodes nodes, Failovers failovers) {

	/**
	 * Whether most nodes may have failed a project over, and go on without this host.
	 * @param containers those of the project
	 */
	public boolean mayRunElsewhere(List<ContainerEntry> containers) {
		return this.nodes.up().size() * 2 < this.nodes.all().size() && statusOf(containers).findAny().isPresent();
	}

	/**
	 * Whether this side must leave to the other one what may happen only once. In an even
	 * split, the side from which the containers have failed over goes on.
	 */
	public boolean mustYield(List<ContainerEntry> containers) {
		return mayRunElsewhere(containers)
				|| (this.nodes.up().size() * 2 == this.nodes.all().size() && findFormerHost(containers).isPresent());
	}

	/** Finds a host from which containers have failed over during its present loss. */
	public Optional<Node> findFormerHost(List<ContainerEntry> containers) {
		return statusOf(containers).flatMap((status) -> status.relocations().stream())
			.filter((relocation) -> !relocation.planned())
			.flatMap((relocation) -> this.nodes.all()
				.stream()
				.filter((node) -> node.isLost() && node.name().value().equals(relocation.from())
						&& node.since().toEpochMilli() <= relocation.time()))
			.max(Comparator.comparing(Node::since));
	}

	private Stream<FailoverStatus> statusOf(List<ContainerEntry> containers) {
		return containers.stream().flatMap((one) -> Stream.ofNullable(this.failovers.find(one.node(), one.id())));
	}

}
