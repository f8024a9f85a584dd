package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.routing.Cluster;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ComposeProperties.class)
@Import({ ComposeCalls.class, ComposeCheck.class })
class ComposeConfiguration {

	@Bean
	FileHosts fileHosts(Cluster cluster, ResourceIndex resources, PlacementProperties placement) {
		return new FileHosts(cluster, resources, placement.newProjects() == PlacementProperties.NewProjects.SPREAD);
	}

	@Bean
	ComposeProgram composeProgram(NodeName self, ComposeProperties properties) {
		return new ComposeProgram(self, properties.program());
	}

}
