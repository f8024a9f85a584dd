package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.cluster.transport.MemberConnections;
import com.deblox.dockermod.cluster.transport.StreamPort;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ ClusterProperties.class, HazelcastProperties.class, MemberProperties.class })
class DiscoveryConfiguration {

	@Bean
	Clock clock() {
		return Clock.systemUTC();
	}

	@Bean
	KnownMembers knownMembers(MemberProperties properties, Clock clock) {
		return new KnownMembers(properties.remembered(), clock);
	}

	@Bean
	HazelcastSettings hazelcastSettings(NodeName self, ClusterProperties properties, ClusterSecret secret,
			MemberProperties members, KnownMembers known) {
		return new HazelcastSettings(self, properties, secret,
				new MemberNetwork(members, HostAddress::ofThisHost, known));
	}

	/** Replaces Spring Boot's bean, which cannot use {@link GuardedJoin}. */
	@Bean(destroyMethod = "shutdown")
	HazelcastInstance hazelcastInstance(HazelcastProperties properties, ResourceLoader loader,
			ObjectProvider<HazelcastConfigCustomizer> customizers, MemberConnections connections, StreamPort streams)
			throws IOException {
		Config config = read(properties.resolveConfigLocation());
		config.setClassLoader(loader.getClassLoader());
		customizers.orderedStream().forEach((customizer) -> customizer.customize(config));
		return new GuardedJoin(connections).start(config, streams);
	}

	private static Config read(@Nullable Resource file) throws IOException {
		if (file == null) {
			return Config.load();
		}
		try (InputStream in = file.getInputStream()) {
			return Config.loadFromStream(in);
		}
	}

	@Bean
	MemberShutdownGuard memberShutdownGuard(HazelcastInstance hazelcast) {
		return new MemberShutdownGuard(hazelcast, () -> System.exit(1));
	}

	@Bean
	StateFiles stateFiles(MemberProperties members) {
		return new StateFiles(members.remembered());
	}

}
