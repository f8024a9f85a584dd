package com.deblox.dockermod.features.deploys.purge;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * The containers, networks and volumes of one host, as its daemon lists them.
 *
 * @param own the containers of the project
 * @param others all other containers
 * @param networks the networks of the project
 * @param volumes all volumes
 */
record HostObjects(NodeName node, List<ContainerSummary> own, List<ContainerSummary> others,
		List<NetworkDetails> networks, List<VolumeDetails> volumes) {

	/**
	 * Asks a daemon.
	 * @param owners the owners of the project's objects
	 * @param isAtHome whether a container of the project's name belongs to its home
	 */
	static HostObjects read(DataHost host, String project, Set<String> owners, Predicate<ContainerSummary> isAtHome) {
		Predicate<ContainerSummary> isOwn = (row) -> row.label(Labels.PROJECT).equals(project)
				&& row.hasLabel(Labels.ONE_OFF) && isAtHome.test(row) && owners.contains(DataHost.owner(row));
		try {
			List<ContainerSummary> own = new ArrayList<>();
			List<ContainerSummary> others = new ArrayList<>();
			host.listContainers().forEach((row) -> (isOwn.test(row) ? own : others).add(row));
			return new HostObjects(host.name(), own, others,
					host.list(DockerPath.of("networks"), Labels.PROJECT + "=" + project)
						.valueStream()
						.map(NetworkDetails::new)
						.filter((network) -> owners.contains(network.owner()))
						.toList(),
					host.listVolumes());
		}
		catch (DaemonError ex) {
			throw DataHost.refusedStep(host.name(), ex);
		}
	}

}
