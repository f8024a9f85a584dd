package com.deblox.dockermod.features.updates;

import java.time.Duration;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.projects.Lifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs interrupted recreations after each start of the node or of the daemon.
 */
final class RecoveryTrigger implements DaemonListener, AutoCloseable {

	private static final Duration AGAIN = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(RecoveryTrigger.class);

	private final Engine engine;

	private final NameLocks locks;

	private final BackgroundTask task = BackgroundTask.of("recreation-recovery", this::repair)
		.onPlatformThread()
		.onFailure((ex) -> logger.error("Ending an interrupted update failed", ex))
		.startIdle();

	private final Lifecycle lifecycle;

	RecoveryTrigger(Engine engine, NameLocks locks, Lifecycle lifecycle) {
		this.lifecycle = lifecycle;
		this.engine = engine;
		this.locks = locks;
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.task.wake();
	}

	/** Requests a repair after an error; does not block. */
	void repairSoon() {
		this.task.wakeAfter(AGAIN);
	}

	private void repair() {
		try {
			new RecreationRecovery(new EngineClient(this.engine, RequestContext.ofNode()), this.lifecycle)
				.run(this.locks);
		}
		catch (EngineException | DaemonError ex) {
			logger.warn("This node cannot end an interrupted update yet, and tries it again: {}", ex.getMessage());
			repairSoon();
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
