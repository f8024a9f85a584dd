package com.deblox.dockermod.features.updates;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.RoleRights;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(UpdateProperties.class)
@Import({ UpdatesController.class, RegistriesController.class, UpdateHolds.class, Registries.class,
		UpdateTargets.class })
class UpdatesConfiguration {

	/** The longest time that a container waits for the others of its service. */
	private static final Duration PATIENCE = Duration.ofMinutes(30);

	@Bean
	ContainerUpdater containerUpdater(UpdateTargets targets, ImageSupply.Sources images, Registries registries,
			RoleRights rights, ImageResolver names, FailedUpdates failures, Lifecycle lifecycle, UpdateHolds holds) {
		return new ContainerUpdater(targets, images, registries, rights, names, failures::bad, lifecycle, holds);
	}

	@Bean
	FailedUpdates failedUpdates(DurableMaps maps, ContainerIndex index, NodeName self, Clock clock) {
		return new FailedUpdates(maps.open("failed-updates", FailedUpdate.class), index, self, clock);
	}

	@Bean
	StoredLogins storedLogins(DurableMaps maps) {
		return new StoredLogins(maps.openBackedUp("registry-logins", StoredLogins.Login.class, (key) -> true));
	}

	@Bean
	ServiceUpdateLock serviceUpdateLock(HazelcastInstance hazelcast, Cluster cluster) {
		return new ServiceUpdateLock(hazelcast.getMap("names"), cluster, PATIENCE);
	}

	@Bean
	AutomaticUpdates automaticUpdates(UpdateTargets targets, Registries registries, ContainerUpdater updater,
			ServiceUpdateLock lock, ContainerIndex index, IssuedTokens tokens, Observations observations) {
		return new AutomaticUpdates(registries, targets, updater, lock, index,
				() -> tokens.all()
					.stream()
					.filter((issued) -> !issued.revoked())
					.map((issued) -> issued.token().caller())
					.toList(),
				new UpdateAudit(observations, EntryPoint.SCHEDULE, "schedule"));
	}

	/**
	 * Schedules the automatic updates. It names each round by the local time of the next
	 * one, so that hosts in different time zones use the same name.
	 */
	@Bean(defaultCandidate = false, destroyMethod = "shutdownNow")
	ScheduledExecutorService updateSchedule(UpdateProperties properties, AutomaticUpdates updates) {
		ScheduledExecutorService thread = Executors
			.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("automatic-updates").factory());
		String cron = properties.cron();
		if (cron != null) {
			// Add a second, because the timer can fire a moment too early.
			new ConcurrentTaskScheduler(thread).schedule(
					() -> updates.run(String.valueOf(
							CronExpression.parse(cron).next(LocalDateTime.now(ZoneId.systemDefault()).plusSeconds(1)))),
					new CronTrigger(cron));
		}
		return thread;
	}

	/** Resolves its services lazily: they need the cluster, which needs the filter. */
	@Bean
	RecreationFilter recreationFilter(NodeName self, Holds holds, HoldScopes scopes,
			ObjectProvider<UpdateLock> updateLock, ObjectProvider<UpdateListener> listener,
			ObjectProvider<Lifecycle> lifecycle) {
		return new RecreationFilter(self, holds, scopes, updateLock::getObject, listener::getObject,
				lifecycle::getObject);
	}

	@Bean
	RecreationRecovery recreationRecovery(@Qualifier("hostEngine") Engine engine, Lifecycle lifecycle,
			HoldScopes scopes, ToolContainers tools) {
		return new RecreationRecovery(new EngineClient(engine, RequestContext.ofNode()), lifecycle, scopes, tools);
	}

}
