package com.deblox.dockermod.core.projects;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ Lifecycle.class, ProjectDirectory.class, RecordsHome.class, ContainerPruneFilter.class,
		VolumePruneFilter.class })
class ProjectsConfiguration {

}
