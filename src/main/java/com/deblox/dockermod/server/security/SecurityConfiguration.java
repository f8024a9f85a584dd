package com.deblox.dockermod.server.security;

import java.time.Clock;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The beans for the secret of the cluster, and the check of the settings.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ SecurityProperties.class, MetricsProperties.class, WebUiProperties.class,
		TlsProperties.class })
@Import({ PersonalCertificates.class, SessionSeal.class, RoleRights.class, SavedCredentials.class })
class SecurityConfiguration {

	@Bean
	StartCheck startCheck(SecurityProperties properties, MetricsProperties metrics, Environment environment) {
		return new StartCheck(properties, metrics,
				Binder.get(environment).bindOrCreate("server", ServerProperties.class));
	}

	/** Depends on the check, so that it runs before the node joins or opens a port. */
	@Bean
	ClusterSecret clusterSecret(SecurityProperties properties, StartCheck checked) {
		return ClusterSecret.of(properties, Clock.systemUTC());
	}

	@Bean
	SignedTokens signedTokens(ClusterSecret secret) {
		return new SignedTokens(secret, Clock.systemUTC());
	}

	@Bean
	ValidSessions validSessions(SessionSeal seal) {
		return new ValidSessions(seal, Clock.systemUTC());
	}

}
