package com.deblox.dockermod.core.placement;

import java.time.Duration;

import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.BrokenPaths;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.core.routing.Resolver;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PlacementProperties.class)
@Import(IndexedLocations.class)
class PlacementConfiguration {

	@Bean
	Placement placement(Nodes nodes, Resolver resolver, FanOut fanOut, OperationDeadlines deadlines,
			ContainerIndex containers, ResourceIndex resources, PlaceClaims claims, PlacementProperties properties) {
		return new Placement(nodes, resolver, fanOut, deadlines, containers, resources, claims, properties);
	}

	@Bean
	InitializingBean successorsInConstraints(Placement placement, ObjectProvider<HostSuccessors> successors) {
		return () -> successors.ifAvailable(placement::follow);
	}

	@Bean
	InitializingBean brokenPathsInPlacement(Placement placement, ObjectProvider<BrokenPaths> paths) {
		return () -> paths.ifAvailable(placement::avoid);
	}

	@Bean
	BackgroundTask ownCopiesTask(Placement placement) {
		return BackgroundTask.of("own-copies", placement.projects()::keepOwnCopies)
			.every(Duration.ofMinutes(1))
			.start();
	}

}
