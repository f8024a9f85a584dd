package com.deblox.dockermod.core.traffic;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TrafficProperties.class)
@Import({ ClusterTraffic.class, Departures.class })
class TrafficConfiguration {

}
