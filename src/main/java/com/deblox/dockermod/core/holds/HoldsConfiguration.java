package com.deblox.dockermod.core.holds;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ Holds.class, HoldScopes.class })
class HoldsConfiguration {

	@Bean
	HoldStore holdStore(DurableMaps maps, Nodes nodes, Clock clock) {
		DurableMap<HoldRecord> map = maps.open("holds", HoldRecord.class);
		map.expire((hold) -> nodes.isForgotten(new NodeName(hold.node())));
		return new HoldStore(map, nodes.self(), clock);
	}

	@Bean
	ChangeRecovery changeRecovery(HoldStore store, Holds holds, Nodes nodes, List<Journals> journals,
			DaemonMonitor monitor) {
		ChangeRecovery recovery = new ChangeRecovery(store, holds, nodes, journals,
				Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("recovery-", 0).factory()));
		monitor.addListener(recovery);
		recovery.start();
		return recovery;
	}

}
