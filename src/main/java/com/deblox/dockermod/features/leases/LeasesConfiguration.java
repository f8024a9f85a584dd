package com.deblox.dockermod.features.leases;

import java.lang.management.ManagementFactory;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.StateFiles;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LeaseProperties.class)
@Import(PeerLeaseTransport.class)
class LeasesConfiguration {

	@Bean
	Witness witness(StateFiles files, LeaseProperties properties) {
		return new Witness(new WitnessFile(files.inState("leases"), properties.lease()),
				ManagementFactory.getRuntimeMXBean()::getUptime, Thread.ofVirtual().name("store-leases")::start);
	}

	@Bean
	Lease lease(NodeName self, PeerLeaseTransport transport, LeaseProperties properties) {
		return new Lease(self, new Guard(properties.guardFolder(), new HostClock()), transport, properties.lease());
	}

	@Bean
	LeaseAcquirer leaseAcquirer(Lease lease, PeerLeaseTransport transport, NodeName self) {
		return new LeaseAcquirer(lease, transport, self);
	}

	@Bean
	LeaseFilter leaseFilter(NodeName self, Witness witness, Lease lease, PeerLeaseTransport transport) {
		LeaseFilter filter = new LeaseFilter(self, witness, lease);
		transport.answerWith(filter::answer);
		return filter;
	}

	@Bean(initMethod = "start")
	@DependsOn("leaseFilter")
	LeaseRenewer leaseRenewer(Lease lease, Witness witness, LeaseProperties properties) {
		return new LeaseRenewer(lease, witness, properties.lease(), LeaseRenewer.FAREWELL);
	}

}
