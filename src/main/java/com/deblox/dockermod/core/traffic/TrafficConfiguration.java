package com.deblox.dockermod.core.traffic;

import com.deblox.dockermod.base.engine.NodeName;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TrafficProperties.class)
@Import(ClusterTraffic.class)
class TrafficConfiguration {

	@Bean
	Departures departures(NodeName self) {
		return new Departures(self);
	}

}
