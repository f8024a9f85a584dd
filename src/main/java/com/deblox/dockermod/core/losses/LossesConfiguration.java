package com.deblox.dockermod.core.losses;

import java.time.Clock;

import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class LossesConfiguration {

	@Bean
	LostParts lostParts(DurableMaps maps, Nodes nodes, ContainerIndex containers, ResourceIndex resources,
			Clock clock) {
		return new LostParts(maps.open("lost-parts", LostPart.class), nodes, containers, resources, clock);
	}

}
