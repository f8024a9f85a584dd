package com.deblox.dockermod.core.recreation;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ExecDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Keeps a container from passing only because of {@link EarlyChecks}. It must pass its
 * check a second time: when Docker would usually have checked it, but at most ten seconds
 * later. The node runs that check, because Docker's next one comes only after a whole
 * interval. If it fails, Docker's later checks decide. Thread-safe for different
 * containers.
 */
public final class Probations {

	private final Map<String, Probation> open = new ConcurrentHashMap<>();

	/**
	 * Whether the services that wait for a service's first container also wait for its
	 * probation. A new database sets up its files with a temporary server, which passes
	 * the usual checks, such as {@code pg_isready}.
	 */
	public static boolean maySetUpData(ContainerView first) {
		return first.mounts().anyMatch(MountPoint::isWritable);
	}

	/** Whether a container has passed an early check, and not yet the second one. */
	public boolean isOpen(String id) {
		return this.open.containsKey(id);
	}

	/**
	 * Starts the probation of a healthy container, unless it runs already or is not
	 * needed.
	 */
	void begin(ContainerDetails container) {
		EarlyChecks checks = new EarlyChecks(container);
		this.open.compute(container.id(),
				(id, known) -> (known != null && known.startedAt.equals(container.startedAt())) ? known
						: checks.findEarlyPass().map((early) -> new Probation(checks, early)).orElse(null));
	}

	/** Takes the next step for a healthy container, and returns whether it has passed. */
	boolean advance(ContainerDetails container, EngineClient client) {
		Probation probation = this.open.get(container.id());
		if (probation != null && probation.advance(new EarlyChecks(container), client)) {
			this.open.remove(container.id());
		}
		return !isOpen(container.id());
	}

	/** The probation after one start of a container. */
	private static final class Probation {

		private final String startedAt;

		private final long usualCheck;

		private final Deadline due;

		private @Nullable SecondCheck second;

		private boolean isLeftToDocker;

		Probation(EarlyChecks checks, EarlyChecks.Result early) {
			this.startedAt = checks.container().startedAt();
			this.usualCheck = checks.usualCheckAfter(early);
			this.due = Deadline
				.in(Duration.ofNanos(Math.min(this.usualCheck - early.start(), StartupCheck.PROBATION.toNanos())));
		}

		boolean advance(EarlyChecks checks, EngineClient client) {
			try {
				return checks.hasPassedSince(this.usualCheck)
						|| (this.due.isExpired() && !this.isLeftToDocker && passesAgain(checks, client));
			}
			catch (DaemonError ex) {
				this.isLeftToDocker = true;
				return false;
			}
		}

		private boolean passesAgain(EarlyChecks checks, EngineClient client) {
			if (this.second == null) {
				this.second = SecondCheck.start(checks, client);
			}
			ExecDetails exec = new ExecDetails(client.get(DockerPath.of("exec", this.second.exec(), "json")));
			this.isLeftToDocker = exec.hasEnded() || this.second.timeout().isExpired();
			return exec.hasEnded() && exec.exitCode() == 0;
		}

	}

	/**
	 * A run of the health check by the node. As Docker's own, it has the container's user
	 * and variables.
	 */
	private record SecondCheck(String exec, Deadline timeout) {

		static SecondCheck start(EarlyChecks checks, EngineClient client) {
			String exec = client.createExec(checks.container().id(),
					JsonMapper.shared().valueToTree(Map.of("Cmd", checks.command())));
			client.post(DockerPath.of("exec", exec, "start"),
					JsonNodeFactory.instance.objectNode().put("Detach", true));
			return new SecondCheck(exec, Deadline.in(Duration.ofNanos(checks.time("Timeout"))));
		}

	}

}
