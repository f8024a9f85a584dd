package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Refuses a project whose compose file names another cluster. No client can accept that.
 * A rollback passes, because its version has run here, as after a restore.
 */
record IntendedClusterCheck(ClusterProperties cluster) implements FeatureCheck {

	@Override
	public void checkPlan(FeatureCheck.Planned deploy) {
		String refusal = IntendedCluster.refusal(deploy.model().entry(IntendedCluster.SECTION, IntendedCluster.KEY),
				this.cluster.clusterAddress());
		if (refusal != null && !deploy.isRollback()) {
			throw new EngineException(ErrorCode.CONFLICT, null, refusal);
		}
	}

	@Override
	public List<String> checkResult(FeatureCheck.Planned deploy, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		return List.of();
	}

}
