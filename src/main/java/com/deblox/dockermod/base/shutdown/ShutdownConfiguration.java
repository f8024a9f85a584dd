package com.deblox.dockermod.base.shutdown;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ShutdownConfiguration {

	@Bean
	Restart restart() {
		return new Restart();
	}

	@Bean
	GracefulShutdown gracefulShutdown(ObjectProvider<ShutdownParticipant> participants) {
		return new GracefulShutdown(participants.orderedStream().toList(), GracefulShutdown.Times.USUAL);
	}

}
