package com.deblox.dockermod.rights;

import com.deblox.dockermod.docker.DockerEngine;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.images.ImageIndex;
import com.deblox.dockermod.measures.TakenPorts;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Declares the beans of this package.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(UsersProperties.class)
class RightsConfiguration {

	@Bean
	VerifiedOwners containerOwners(DockerEngine daemon) {
		return new VerifiedOwners(daemon);
	}

	@Bean
	ImageNames imageNames(UsersProperties settings) {
		return new ImageNames(settings);
	}

	@Bean
	HostPorts hostPorts(TakenPorts ports, UsersProperties settings) {
		return new HostPorts(ports.ofNode(), settings.ports());
	}

	@Bean
	ComposeSubstitutes composeSubstitutes(HostPorts ports, UsersProperties settings) {
		return new ComposeSubstitutes(ports, settings.folders());
	}

	@Bean
	RightsFilter rightsFilter(NodeName self, VerifiedOwners owners, ImageIndex images, UsersProperties settings,
			HostPorts ports) {
		return new RightsFilter(self, owners, images::isOnlyInCluster, ports, settings);
	}

}
