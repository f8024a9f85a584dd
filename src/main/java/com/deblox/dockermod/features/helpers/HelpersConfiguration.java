package com.deblox.dockermod.features.helpers;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class HelpersConfiguration {

	@Bean
	DataHosts dataHosts(Nodes nodes, Engines engines) {
		return new DataHosts(nodes, engines::of);
	}

	@Bean
	ToolContainers toolContainers(DataHosts hosts, DaemonMonitor monitor) {
		ToolContainers toolContainers = new ToolContainers(() -> hosts.self(RequestContext.ofNode()));
		monitor.addListener(toolContainers);
		return toolContainers;
	}

}
