package com.deblox.dockermod.features.logs;

import java.time.Clock;

import com.deblox.dockermod.base.storage.StateFiles;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ LogsController.class, LiveLogs.class, LogFinder.class, Successions.class, LogSearchFilter.class,
		KeptLogs.class, KeptLogFilter.class })
@EnableConfigurationProperties(KeptLogProperties.class)
class LogsConfiguration {

	@Bean
	LogStore logStore(StateFiles files, KeptLogProperties settings, Clock clock) {
		return new LogStore(files.inState("kept-logs").path(), settings, clock).start();
	}

	@Bean
	LogKeeper logKeeper(LogStore store, Clock clock) {
		return new LogKeeper(store, clock, LogKeeper.Limits.USUAL);
	}

}
