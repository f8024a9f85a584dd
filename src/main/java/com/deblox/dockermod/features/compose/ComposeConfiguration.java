package com.deblox.dockermod.features.compose;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.files.HostFolders;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ComposeProperties.class)
@Import({ ProjectsController.class, ProjectContainers.class, Projects.class, VolumeWriter.class, FileVolumes.class,
		FileSupplyFilter.class, ComposeRuns.class, ProjectBackups.class, ProjectHooks.class, LocalProjects.class,
		DraftChecker.class, DeployOrders.class, DeployImages.class, DeployPlanner.class, Deployer.class,
		Deployer.Parts.class, DeployRecovery.class, RunningDeploys.class, ComposeFilter.Services.class })
class ComposeConfiguration {

	@Bean
	ProjectStore projectStore(DurableMaps maps, Clock clock) {
		return new ProjectStore(maps.open("compose-projects", StoredProject.class), clock);
	}

	@Bean
	ProjectFiles projectFiles(ProjectStore store, HostFolders folders, ComposeProperties properties) {
		return new ProjectFiles(store, folders, properties.folder());
	}

	@Bean
	FileHosts fileHosts(Cluster cluster, ResourceIndex resources, PlacementProperties placement) {
		return new FileHosts(cluster, resources, placement.newProjects() == PlacementProperties.NewProjects.SPREAD);
	}

	@Bean
	ComposeProgram composeProgram(NodeName self, ComposeProperties properties) {
		return new ComposeProgram(self, properties.program());
	}

	@Bean
	DeployHistory deployHistory(DurableMaps maps, Clock clock) {
		return new DeployHistory(maps.open("compose-deploys", Deploy.class), clock);
	}

	@Bean
	ComposeFilter composeFilter(NodeName self, RoleRights rights, ObjectProvider<ComposeFilter.Services> services) {
		return new ComposeFilter(self, rights, services::getObject);
	}

}
