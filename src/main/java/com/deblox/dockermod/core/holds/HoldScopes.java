package com.deblox.dockermod.core.holds;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;

/**
 * Tells what a change of a container or a volume holds: the thing itself, and its
 * project.
 */
public record HoldScopes(ContainerIndex index, Nodes nodes) {

	/**
	 * Asks the index for the home, because the label is wrong on a cloned or renamed
	 * host.
	 */
	public Stream<HoldScope> of(NodeName host, ContainerDetails container) {
		ContainerEntry entry = this.index.on(host, container.id());
		return withProject(HoldScope.container(container.owner(), container.name(), host), container,
				(entry != null) ? entry.home().value() : container.label(Labels.HOME));
	}

	/** As {@link #of(NodeName, ContainerDetails)}, for containers of this host. */
	public List<HoldScope> of(Collection<ContainerDetails> containers) {
		return containers.stream().flatMap((one) -> of(this.nodes.self(), one)).toList();
	}

	public Stream<HoldScope> of(NodeName host, VolumeDetails volume) {
		return withProject(HoldScope.volume(volume.owner(), volume.name(), host), volume, volume.label(Labels.HOME));
	}

	private Stream<HoldScope> withProject(HoldScope own, DockerObject object, String home) {
		String project = ContainerEntry.indexed(object.label(Labels.PROJECT));
		boolean isKnown = NodeName.isValid(home) && this.nodes.find(new NodeName(home)) != null;
		return project.isEmpty() ? Stream.of(own)
				: Stream.of(HoldScope.project(own.owner(), project, isKnown ? home : own.node()), own);
	}

}
