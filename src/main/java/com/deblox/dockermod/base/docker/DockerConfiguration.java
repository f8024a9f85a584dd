package com.deblox.dockermod.base.docker;

import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.NodeName;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ DockerProperties.class, DaemonProperties.class })
@Import({ DeadlineWatch.class, DockerTransport.class, WaitingCalls.class, DaemonStreams.class,
		DockerConfiguration.DockerLifecycle.class })
class DockerConfiguration {

	@Bean(destroyMethod = "shutdownNow", defaultCandidate = false)
	ScheduledExecutorService dockerDeadlines() {
		ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1,
				Thread.ofPlatform().name("docker-deadlines").daemon().factory());
		scheduler.setRemoveOnCancelPolicy(true);
		return scheduler;
	}

	@Bean
	StreamTransport streamTransport(@Qualifier("dockerDeadlines") ScheduledExecutorService scheduler) {
		return new StreamTransport(scheduler);
	}

	@Bean
	DockerEngine dockerEngine(NodeName self, DockerTransport transport, DockerProperties properties,
			@Qualifier("dockerDeadlines") ScheduledExecutorService scheduler, DeadlineWatch watch, WaitingCalls calls,
			DaemonStreams streams) {
		return new DockerEngine(self, transport, properties.maxRequests(), scheduler, watch, calls, streams);
	}

	@Bean
	DaemonMonitor daemonMonitor(DockerTransport transport, WaitingCalls calls, DockerEngine engine,
			DaemonProperties properties, JsonMapper json, Clock clock) {
		DaemonMonitor monitor = new DaemonMonitor(engine.forMonitor(), calls, properties.enginePatience(), json, clock);
		monitor.addListener(engine);
		transport.onGone(monitor::pingNow);
		return monitor;
	}

	@Bean
	DaemonSubscription daemonSubscription(DockerTransport transport, DaemonMonitor monitor, DockerEngine engine,
			JsonMapper json, Clock clock) {
		DaemonSubscription events = new DaemonSubscription(transport, json, clock);
		monitor.addListener(events);
		events.addListener(engine.infoCache());
		return events;
	}

	/**
	 * Starts to watch the daemon when all beans have added their listeners.
	 */
	static final class DockerLifecycle implements SmartLifecycle {

		private final DaemonMonitor monitor;

		private final DaemonSubscription events;

		private volatile boolean running;

		DockerLifecycle(DaemonMonitor monitor, DaemonSubscription events) {
			this.monitor = monitor;
			this.events = events;
		}

		@Override
		public void start() {
			this.monitor.start();
			this.events.start();
			this.running = true;
		}

		@Override
		public void stop() {
			this.events.close();
			this.monitor.close();
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		/** Before the web server. */
		@Override
		public int getPhase() {
			return 0;
		}

	}

}
