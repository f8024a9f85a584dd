package com.deblox.dockermod.features.deploys;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.features.deploys.checks.BranchChecks;
import com.deblox.dockermod.features.deploys.checks.BuildCacheProperties;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.checks.DeploySnapshots;
import com.deblox.dockermod.features.deploys.checks.DraftChecker;
import com.deblox.dockermod.features.deploys.checks.TaskModels;
import com.deblox.dockermod.features.deploys.checks.UnacceptedDangers;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.containers.LastDeploys;
import com.deblox.dockermod.features.deploys.containers.LostInputs;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.containers.ProjectHooks;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.containers.SharedDataFolders;
import com.deblox.dockermod.features.deploys.containers.UnspreadServices;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.files.SnapshotUpkeep;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.history.FailedDeploys;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.plan.DeployAdmission;
import com.deblox.dockermod.features.deploys.plan.DeployPlanner;
import com.deblox.dockermod.features.deploys.plan.NetworkChanges;
import com.deblox.dockermod.features.deploys.purge.PurgePlanner;
import com.deblox.dockermod.features.deploys.request.CallReader;
import com.deblox.dockermod.features.deploys.request.DeployRequests;
import com.deblox.dockermod.features.deploys.rollout.DeployPulls;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.rollout.TaskImages;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;
import com.deblox.dockermod.features.deploys.settlement.DeploySettlement;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.secrets.SecretStore;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(BuildCacheProperties.class)
@Import({ ProjectsController.class, BlobsController.class, OneOffController.class, DeploySnapshots.class,
		SnapshotUpkeep.class, ProjectContainers.class, ProjectPlaces.class, Projects.class, ProjectTargets.class,
		ProjectEraser.class, ComposeRuns.class, ProjectCatalog.class, ProjectHooks.class, LocalProjects.class,
		DraftChecker.class, TaskModels.class, DeployRequests.class, DeployImages.class, DeployPlanner.class,
		CallReader.class, DeployChecks.class, BranchChecks.class, JournalEntries.class, Rollouts.class,
		WholeDeploys.class, DeployEndings.class, ProjectStarts.class, DeployHolds.class, DeployTurns.class,
		DeployDispatch.class, DeployPreparation.class, DeploySequence.class, RestoreSequence.class,
		ServicePlacement.class, CutOffHostsCheck.class, CpuCheck.class, SharedVolumeCheck.class,
		SpreadNetworkCheck.class, HostGatewayCheck.class, DeploySettlement.class, DeployedFiles.class,
		DeployRecovery.class, LastDeploys.class, LostInputs.class, FailedDeploys.class, UnacceptedDangers.class,
		HistoryImages.class, UnspreadServices.class, SharedDataFolders.class, TaskImages.class, DeployPulls.class,
		DeployAdmission.class, NetworkChanges.class, DeployList.class, PurgePlanner.class, PurgeSequence.class,
		RecordsTransfer.class, ComposeFilter.Services.class })
class DeploysConfiguration {

	@Bean
	DeployHistory deployHistory(DurableMaps maps, Clock clock) {
		return new DeployHistory(maps.open("compose-deploys", Deploy.class), clock);
	}

	@Bean
	StoredProjects storedProjects(ProjectStore store, DeployHistory history, SecretStore secrets,
			ObjectProvider<TaskModels> reader) {
		return new DeployedProjects(store, history, secrets, reader::getObject);
	}

	@Bean
	RecordsWatch recordsWatch(RecordsHome homes, RecordsTransfer transfer, Holds holds, NodeName self) {
		return new RecordsWatch(homes, transfer, holds, self).start();
	}

	@Bean
	ComposeFilter composeFilter(NodeName self, RoleRights rights, ObjectProvider<ComposeFilter.Services> services) {
		return new ComposeFilter(self, rights, services::getObject);
	}

	@Bean
	IntendedClusterCheck intendedClusterCheck(ClusterProperties cluster) {
		return new IntendedClusterCheck(cluster);
	}

}
