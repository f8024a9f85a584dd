package com.deblox.dockermod.features.secrets;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ Secrets.class, SecretsController.class, SecretRoutes.class })
class SecretsConfiguration {

	@Bean
	SecretStore secretStore(DurableMaps maps, NodeName self, Clock clock) {
		return new SecretStore(maps.openBackedUp("compose-secrets", Secret.class, (key) -> true), self, clock);
	}

}
