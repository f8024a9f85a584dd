package com.deblox.dockermod.features.recovery;

import com.deblox.dockermod.core.routing.NodeAdministration;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ HostInventory.class, PartRetirement.class, HostReturn.class, LossWatch.class, LostDataGuard.class,
		AwaitedHomeFilter.class, LossProblems.class, DuplicateReplicas.class, LossReport.class,
		LossesController.class })
class RecoveryConfiguration {

	/** Starts late, because a retirement passes all filters of the host. */
	@Bean
	SmartInitializingSingleton startOfLossWatch(LossWatch watch, NodeAdministration administration) {
		administration.beforeUnregister(watch::recordIfLost);
		return watch::start;
	}

}
