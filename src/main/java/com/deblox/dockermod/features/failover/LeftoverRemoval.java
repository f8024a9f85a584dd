package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the {@link Leftover}s of this host as soon as this node hears of them, and its
 * daemon answers. Never removes a volume.
 */
final class LeftoverRemoval implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(LeftoverRemoval.class);

	private final EngineClient client;

	private final Map<String, Leftover> due = new ConcurrentHashMap<>();

	private final BackgroundTask task = BackgroundTask.untilFinished("leftovers", Duration.ofSeconds(1), this::run);

	LeftoverRemoval(Leftovers leftovers, NodeName self, EngineClient client) {
		this.client = client;
		leftovers.addListener((key, before, now) -> {
			if (now == null) {
				this.due.remove(key);
			}
			else if (now.node().equals(self.value())) {
				this.due.put(key, now);
				this.task.wake();
			}
		});
	}

	void start() {
		this.task.start();
	}

	/** Removes the leftovers of this host, and returns whether all are gone. */
	boolean run() {
		for (Leftover leftover : this.due.values().stream().sorted(Comparator.comparing(Leftover::kind)).toList()) {
			try {
				remove(leftover);
				this.due.remove(leftover.key());
			}
			catch (DaemonError ex) {
				logger.debug("{} stays until the next attempt: {}", leftover.name(), ex.toString());
			}
		}
		return this.due.isEmpty();
	}

	/**
	 * Removes a container by force: its name and ports must be free for the next deploy.
	 */
	private void remove(Leftover leftover) {
		if (leftover.kind() == Leftover.Kind.NETWORK) {
			this.client.executeIfFound("DELETE", DockerPath.of("networks", leftover.id()));
		}
		else if (this.client.find(leftover.id()) != null) {
			this.client.removeKeepingLog(leftover.id());
			logger.info("This host removed {}, which compose replaced or removed while the host was unavailable",
					leftover.name());
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
