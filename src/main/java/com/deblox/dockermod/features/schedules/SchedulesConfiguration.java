package com.deblox.dockermod.features.schedules;

import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.features.failover.Failovers;
import com.deblox.dockermod.features.failover.SplitSides;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ Jobs.class, ScheduleCheck.class })
class SchedulesConfiguration {

	@Bean
	Scheduler scheduler(Jobs jobs, RecordsHome homes, OneOffs oneOffs, Holds holds, Failovers failovers) {
		return new Scheduler(jobs, homes, oneOffs, holds, new SplitSides(jobs.nodes(), failovers),
				Thread.ofVirtual().name("scheduled-start")::start)
			.start();
	}

}
