package com.deblox.dockermod.features.deploys.containers;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.features.deploys.history.DeployHistory;

/**
 * Answers from the history of deploys, which all nodes have.
 */
public record LastDeploys(ProjectPlaces places, DeployHistory history) implements Deploys {

	@Override
	public boolean startsFirst(ContainerDetails container) {
		return this.history.of(this.places.projectOf(container))
			.stream()
			.limit(1)
			.anyMatch((deploy) -> container.label(Labels.CONFIG_HASH)
				.equals(deploy.overlapping().get(container.label(Labels.SERVICE))));
	}

}
