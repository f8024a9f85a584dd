package com.deblox.dockermod.features.deploys.replicas;

import java.time.Clock;
import java.time.Duration;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.problems.ContainerFailures;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ReplicasConfiguration {

	@Bean
	DeployedServices deployedServices(DeployHistory history, ContainerIndex index, ProjectDirectory directory,
			DurableMaps maps, Clock clock) {
		return new DeployedServices(history, index, directory, maps.open("ended-replicas", EndedReplica.class), clock);
	}

	@Bean
	EndWatch endWatch(DeployedServices services, DockerEngine daemon, DaemonSubscription events, Clock clock) {
		EndWatch watch = new EndWatch(services, EngineClient.ofNode(daemon, Duration.ofSeconds(5)), clock);
		events.addListener(watch);
		return watch.start();
	}

	@Bean
	LackingServices lackingServices(DeployedServices services, ProjectDirectory directory, Nodes nodes,
			LostParts losses, Holds holds, ContainerFailures failures, Clock clock) {
		return new LackingServices(services, directory, nodes, losses, holds, failures, clock).start();
	}

}
