package com.deblox.dockermod.features.deploys;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * Finds the running deploys in the history, which all nodes have. A deploy whose home is
 * unavailable blocks nothing, because that host may never return.
 */
record RunningDeploys(ProjectContainers containers, DeployHistory history) implements Deploys {

	@Override
	public void checkNoneChanges(ContainerDetails container) {
		ProjectId project = this.containers.projectOf(container);
		NodeName home = new NodeName(project.node());
		if (this.history.unfinished().stream().anyMatch((deploy) -> deploy.project().equals(project))
				&& this.containers.isUp(home)) {
			throw new EngineException(ErrorCode.CONFLICT, home, "A deploy of " + project.name() + " has not ended, so "
					+ container.name() + " stays as it is: wait for its end, or deploy again");
		}
	}

	@Override
	public boolean startsFirst(ContainerDetails container) {
		return this.history.of(this.containers.projectOf(container))
			.stream()
			.limit(1)
			.anyMatch((deploy) -> container.label(Labels.CONFIG_HASH)
				.equals(deploy.overlapping().get(container.label(Labels.SERVICE))));
	}

}
