package com.deblox.dockermod.peer;

import com.deblox.dockermod.cluster.Identity;
import com.deblox.dockermod.cluster.Membership;
import com.deblox.dockermod.cluster.Nodes;
import com.deblox.dockermod.cluster.TaskHandlers;
import com.deblox.dockermod.docker.StreamTransport;
import com.deblox.dockermod.engine.DeadlineWatch;
import com.deblox.dockermod.engine.Engine;
import com.deblox.dockermod.engine.EngineTracing;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.security.ClusterSecret;
import com.deblox.dockermod.transport.StreamPort;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans of this package.
 */
@Configuration(proxyBeanMethods = false)
class PeerConfiguration {

	@Bean
	HazelcastConfigCustomizer peerExecutors() {
		return PeerExecutor::configure;
	}

	@Bean(initMethod = "start")
	PeerRequestHandler peerRequestHandler(NodeName self, @Qualifier("hostEngine") Engine engine, Identity identity,
			Membership membership, TaskHandlers handlers, ObjectProvider<EngineTracing> tracing) {
		return new PeerRequestHandler(self, engine, identity, membership, handlers,
				tracing.getIfAvailable(() -> EngineTracing.NONE));
	}

	@Bean
	PeerStreamServer peerStreamServer(PeerRequestHandler handler, StreamPort port) {
		PeerStreamServer server = new PeerStreamServer(handler);
		port.serve(server::serve);
		return server;
	}

	@Bean
	PeerCalls peerCalls(HazelcastInstance hazelcast, Nodes nodes, DeadlineWatch watch) {
		return new PeerCalls(hazelcast, nodes, watch);
	}

	@Bean
	PeerStreams peerStreams(Nodes nodes, HazelcastInstance hazelcast, StreamTransport transport, ClusterSecret secret,
			Identity identity) {
		PeerStreams streams = new PeerStreams(nodes, hazelcast, transport, secret, identity);
		hazelcast.getCluster().addMembershipListener(streams);
		return streams;
	}

	@Bean
	Engines engines(Nodes nodes, @Qualifier("hostEngine") Engine local, PeerCalls calls, PeerStreams streams,
			Identity identity, ObjectProvider<EngineTracing> tracing) {
		return new Engines(nodes, local, calls, streams, identity, tracing.getIfAvailable(() -> EngineTracing.NONE));
	}

}
