package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Labels;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.core.routing.Cluster;

/**
 * Finds the deploys that run in the history, which all nodes have. A deploy whose home is
 * away blocks nothing, since that host may never return.
 */
record RunningDeploys(Cluster cluster, ProjectContainers containers, DeployHistory history) implements Deploys {

	@Override
	public void checkNoneChanges(ContainerDetails container) {
		NodeName home = this.containers.homeOf(container);
		ProjectId project = new ProjectId(container.label(Labels.PROJECT), container.owner(), home.value());
		if (this.history.unfinished().stream().anyMatch((deploy) -> deploy.project().equals(project))
				&& this.cluster.nodes()
					.stream()
					.anyMatch((node) -> node.name().equals(home) && node.state() == NodeState.UP)) {
			throw new EngineException(ErrorCode.CONFLICT, home, "A deploy of " + project.name() + " has not ended, so "
					+ container.name() + " stays as it is: wait for its end, or deploy again");
		}
	}

}
