package com.deblox.dockermod.features.helpers;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;

@Configuration(proxyBeanMethods = false)
class HelpersConfiguration {

	@Bean
	DataHosts dataHosts(Nodes nodes, Engines engines) {
		return new DataHosts(nodes, engines::of);
	}

	/**
	 * Creates this bean after the recovery, because it starts containers, and each start
	 * waits for the recovery.
	 */
	@Bean
	@DependsOn("moveRecovery")
	ToolContainers toolContainers(DataHosts hosts, DaemonMonitor monitor, ToolContainers.Ending ending) {
		ToolContainers toolContainers = new ToolContainers(() -> hosts.self(RequestContext.ofNode()), ending);
		monitor.addListener(toolContainers);
		return toolContainers;
	}

}
