package com.deblox.dockermod.core.holds;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ProjectHomes;

/**
 * Tells what a change of a container or a volume holds: the thing itself, and its
 * project.
 */
public record HoldScopes(ProjectHomes homes) {

	public Stream<HoldScope> of(NodeName host, ContainerDetails container) {
		return withProject(HoldScope.container(container.owner(), container.name(), host), container,
				this.homes.present(host, container));
	}

	/** As {@link #of(NodeName, ContainerDetails)}, for containers of this host. */
	public List<HoldScope> of(Collection<ContainerDetails> containers) {
		return containers.stream().flatMap((one) -> of(this.homes.nodes().self(), one)).toList();
	}

	public Stream<HoldScope> of(NodeName host, VolumeDetails volume) {
		return withProject(HoldScope.volume(volume.owner(), volume.name(), host), volume,
				this.homes.present(host, volume));
	}

	private static Stream<HoldScope> withProject(HoldScope own, DockerObject object, NodeName home) {
		String project = ContainerEntry.indexed(object.label(Labels.PROJECT));
		return project.isEmpty() ? Stream.of(own)
				: Stream.of(HoldScope.project(own.owner(), project, home.value()), own);
	}

}
