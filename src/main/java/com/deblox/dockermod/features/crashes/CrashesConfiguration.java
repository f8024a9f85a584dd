package com.deblox.dockermod.features.crashes;

import java.time.Clock;
import java.time.Duration;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class CrashesConfiguration {

	@Bean(initMethod = "start")
	CrashRecovery crashRecovery(DockerEngine daemon, DaemonSubscription events, Clock clock) {
		CrashRecovery recovery = new CrashRecovery(EngineClient.ofNode(daemon, Duration.ofMinutes(2)), clock.instant());
		events.addListener(recovery);
		return recovery;
	}

}
