package com.deblox.dockermod.cluster.discovery;

import java.util.concurrent.Executor;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Exits the process if its Hazelcast member shuts down by itself, since the node could
 * not serve any more.
 */
final class MemberShutdownGuard implements LifecycleListener, ApplicationListener<ApplicationContextEvent> {

	private static final Logger logger = LoggerFactory.getLogger(MemberShutdownGuard.class);

	private final Runnable exit;

	private final Executor executor;

	/** True from the end of the startup until the shutdown begins. */
	private volatile boolean serving;

	MemberShutdownGuard(HazelcastInstance hazelcast, Runnable exit) {
		// the exit waits for Hazelcast's thread, so it needs another one
		this(hazelcast, exit, (task) -> Thread.ofPlatform().daemon().name("member-end").start(task));
	}

	MemberShutdownGuard(HazelcastInstance hazelcast, Runnable exit, Executor executor) {
		this.exit = exit;
		this.executor = executor;
		hazelcast.getLifecycleService().addLifecycleListener(this);
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		// the management port has a child context, which starts first
		boolean isRoot = event.getApplicationContext().getParent() == null;
		if (isRoot && (event instanceof ContextRefreshedEvent || event instanceof ContextClosedEvent)) {
			this.serving = event instanceof ContextRefreshedEvent;
		}
	}

	@Override
	public void stateChanged(LifecycleEvent event) {
		if (event.getState() == LifecycleState.SHUTDOWN) {
			if (!this.serving) {
				logger.info("This node has left the cluster");
			}
			else {
				logger.error("Hazelcast has shut down, so this node ends. The lines above contain the reason");
				this.executor.execute(this.exit);
			}
		}
	}

}
