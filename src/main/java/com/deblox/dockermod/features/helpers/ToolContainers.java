package com.deblox.dockermod.features.helpers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the helper containers of this host that belong to no move, and the image of all
 * helpers. It removes them after their use, and after a crash. Thread-safe.
 */
public final class ToolContainers implements DaemonListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ToolContainers.class);

	/** Starts the ids of backups, restores and surveys. A move's id is hexadecimal. */
	private static final String LOCAL = "x";

	private static final int MOST = 8;

	/**
	 * How long the node keeps the unused helper image. It waits because a move often
	 * follows a preview or another move.
	 */
	private static final Duration IDLE = Duration.ofMinutes(1);

	private static final Duration AGAIN = Duration.ofSeconds(5);

	private final Supplier<DataHost> self;

	private final Ending ending;

	private final ToolImage tools = new ToolImage();

	private final Set<String> inUse = new HashSet<>();

	private final BackgroundTask recovery = startTask(this::recover);

	private final BackgroundTask sweeper = startTask(this::sweep);

	/** Keeps the two tasks from removing the same helper. */
	private final Object removal = new Object();

	ToolContainers(Supplier<DataHost> self, Ending ending) {
		this.ending = ending;
		this.self = self;
	}

	/** Returns the id of the image for helpers. */
	public String tools() {
		this.sweeper.postpone(IDLE);
		return this.tools.ensure(this.self.get());
	}

	/**
	 * Starts an operation, and returns the id for its helpers. {@link #end} must follow.
	 */
	public synchronized String begin() {
		if (this.inUse.size() >= MOST) {
			throw new EngineException(ErrorCode.BUSY, null,
					"Too many backups, restores and previews use this host: try again later");
		}
		String work = LOCAL + RequestId.random().spanId();
		this.inUse.add(work);
		return work;
	}

	/**
	 * Removes the helpers of an operation, and starts the containers that it has stopped.
	 * @return the errors of these containers
	 */
	public List<String> end(String work) {
		List<String> errors = new ArrayList<>();
		DataHost self = this.self.get();
		boolean isStarted = false;
		try {
			self.listContainers("label", Labels.HELPER + "=" + work)
				.stream()
				.filter(HelperContainer::isOfNode)
				.forEach((row) -> errors.addAll(restart(self, row)));
			isStarted = true;
			HelperContainer.removeAll(self, work);
		}
		catch (EngineException | DaemonError ex) {
			logger.debug("A helper stays until the next sweep: {}", ex.getMessage());
			if (!isStarted) {
				errors
					.add(self.name() + " starts the stopped containers, if any, when its Docker engine answers again: "
							+ ex.getMessage());
			}
		}
		synchronized (this) {
			this.inUse.remove(work);
		}
		this.sweeper.postpone(IDLE);
		return errors;
	}

	private List<String> restart(DataHost self, ContainerSummary helper) {
		List<String> errors = this.ending.run(self, helper);
		errors.forEach((error) -> logger.warn("{}", DockerFormat.oneLine(error)));
		return errors;
	}

	public DiskSurvey survey(DiskSurvey.Question question) {
		String work = begin();
		try {
			return DiskSurvey.take(this.self.get(), work, question);
		}
		finally {
			end(work);
		}
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.recovery.wake();
	}

	private static BackgroundTask startTask(BackgroundTask.Work work) {
		return BackgroundTask.of("move-tools", work)
			.retryAfter(AGAIN)
			.onFailure(
					(ex) -> logger.debug("This node cannot look for leftover helper containers yet: {}", ex.toString()))
			.startIdle();
	}

	private void recover() {
		DataHost self = this.self.get();
		if (!ToolImage.list(self).isEmpty()) {
			removeLeftHelpers(self);
			this.sweeper.postpone(IDLE);
		}
	}

	private void removeLeftHelpers(DataHost self) {
		synchronized (this.removal) {
			for (ContainerSummary row : self.listContainers("label", Labels.HELPER)) {
				String work = row.label(Labels.HELPER);
				if (HelperContainer.isOfNode(row) && work.startsWith(LOCAL) && !isInUse(work)) {
					restart(self, row);
					new HelperContainer(self, row.name()).close();
				}
			}
		}
	}

	private void sweep() {
		DataHost self = this.self.get();
		removeLeftHelpers(self);
		if (!this.tools.removeUnused(self)) {
			// Try again later, because another node's move may still use the image.
			this.sweeper.postpone(IDLE);
		}
	}

	private synchronized boolean isInUse(String work) {
		return this.inUse.contains(work);
	}

	@Override
	public void close() {
		this.recovery.close();
		this.sweeper.close();
	}

	/** Ends the work that the labels of a helper describe, and returns its errors. */
	@FunctionalInterface
	public interface Ending {

		List<String> run(DataHost host, ContainerSummary helper);

	}

}
