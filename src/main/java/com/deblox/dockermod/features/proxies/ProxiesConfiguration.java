package com.deblox.dockermod.features.proxies;

import java.time.Clock;
import java.time.Duration;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.overlay.LookedUpAddresses;
import com.deblox.dockermod.features.overlay.SpreadNames;
import com.deblox.dockermod.features.problems.OwnProblems;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ProxiesConfiguration {

	private static final Duration CALL_TIME = Duration.ofSeconds(20);

	@Bean
	ProxyRepair proxyRepair(@Qualifier("hostEngine") Engine host, SpreadNames names, ContainerIndex index,
			Clock clock) {
		return new ProxyRepair(EngineClient.ofNode(host, CALL_TIME), names, index, clock);
	}

	@Bean(initMethod = "start")
	ProxyFollower proxyFollower(NodeName self, ProxyRepair repair, DockerEngine daemon, OwnProblems problems,
			StateFiles files, DaemonSubscription events, Departures departures, LookedUpAddresses lookedUp) {
		ProxyFollower follower = new ProxyFollower(self, repair,
				EngineClient.ofNode(daemon, CALL_TIME).onRefusal(Refusal.BROKE_OFF), problems,
				files.inState("proxies"));
		events.addListener(follower.events());
		departures.addListener(follower);
		lookedUp.setSource(follower::lookedUp);
		return follower;
	}

}
