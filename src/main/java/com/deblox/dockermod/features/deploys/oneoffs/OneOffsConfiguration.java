package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Clock;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.features.deploys.history.DeployHistory;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ OneOffs.class, TaskContainers.class, DatabaseGuard.class, WriterCheck.class })
class OneOffsConfiguration {

	@Bean
	RunRecords runRecords(DurableMaps maps, DeployHistory history, Clock clock) {
		return new RunRecords(maps.open("compose-runs", RunRecord.class), (project) -> !history.of(project).isEmpty(),
				clock);
	}

	@Bean
	OneOffContainers oneOffContainers(NodeName self, @Qualifier("hostEngine") Engine host, RunRecords records,
			Clock clock, DaemonMonitor monitor, DaemonSubscription events) {
		OneOffContainers containers = new OneOffContainers(self, host, records, clock);
		monitor.addListener(containers);
		events.addListener(containers);
		return containers;
	}

}
