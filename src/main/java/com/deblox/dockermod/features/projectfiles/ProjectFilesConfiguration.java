package com.deblox.dockermod.features.projectfiles;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.features.files.HostFolders;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ProjectFolderProperties.class)
@Import({ VolumeWriter.class, UnusedCopies.class, FileVolumes.class, FileSupplyFilter.class, HostTree.Opener.class,
		ProjectFolders.class })
class ProjectFilesConfiguration {

	@Bean
	ProjectStore projectStore(DurableMaps maps, Clock clock) {
		return new ProjectStore(maps.open("compose-projects", StoredProject.class), clock);
	}

	@Bean
	ProjectFiles projectFiles(ProjectStore store, HostFolders folders, ProjectFolderProperties properties,
			NodeName self) {
		return new ProjectFiles(store, folders, properties.folder(), self);
	}

}
