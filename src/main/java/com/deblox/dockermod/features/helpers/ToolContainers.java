package com.deblox.dockermod.features.helpers;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.Concurrently;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the helper containers of this host that belong to no move, and the image of all
 * helpers. It removes them after their use, and after a crash, unless their work still
 * has a journal. Thread-safe.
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

	private final ToolImage tools = new ToolImage();

	private final Set<String> inUse = new HashSet<>();

	/** Those of {@link #inUse} that take none of the places. */
	private final Set<String> lasting = new HashSet<>();

	private final BackgroundTask recovery = startTask(this::recover);

	private final BackgroundTask sweeper = startTask(this::sweep);

	/** Keeps the two tasks from removing the same helper. */
	private final Object removal = new Object();

	private volatile boolean hasLeftJournal;

	public ToolContainers(Supplier<DataHost> self) {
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
		if (this.inUse.size() - this.lasting.size() >= MOST) {
			throw new EngineException(ErrorCode.BUSY, null,
					"Too many backups, restores and previews use this host: try again later");
		}
		return addWork();
	}

	/**
	 * Like {@link #begin}, for an idle helper of which a feature keeps only one. It takes
	 * no place of a backup.
	 */
	public synchronized String beginLasting() {
		String work = addWork();
		this.lasting.add(work);
		return work;
	}

	private String addWork() {
		String work = LOCAL + RequestId.random().spanId();
		this.inUse.add(work);
		return work;
	}

	/** Ends an operation, and removes its helpers unless one of them is a journal. */
	public void end(String work) {
		try {
			removeHelpers(this.self.get(), work);
		}
		catch (EngineException | DaemonError ex) {
			logger.debug("A helper stays until the next sweep: {}", ex.getMessage());
		}
		finally {
			synchronized (this) {
				this.inUse.remove(work);
				this.lasting.remove(work);
			}
			this.sweeper.postpone(IDLE);
		}
	}

	private static void removeHelpers(DataHost self, String work) {
		List<ContainerSummary> helpers = HelperContainer.list(self, Labels.HELPER + "=" + work);
		if (helpers.stream().noneMatch(ToolContainers::isJournal)) {
			Concurrently.forEach(helpers, (row) -> new HelperContainer(self, row.name()).close());
		}
	}

	public static boolean isJournal(ContainerSummary helper) {
		return helper.hasLabel(Labels.STOPPED) || helper.hasLabel(Labels.RESTORE);
	}

	/** Lists the helpers of the operations that no longer run. */
	public List<ContainerSummary> listLeft() {
		List<ContainerSummary> left = HelperContainer.list(this.self.get(), Labels.HELPER)
			.stream()
			.filter((row) -> row.label(Labels.HELPER).startsWith(LOCAL) && !isInUse(row.label(Labels.HELPER)))
			.toList();
		this.hasLeftJournal = left.stream().anyMatch(ToolContainers::isJournal);
		return left;
	}

	/** Whether the last {@link #listLeft} has found a journal. */
	public boolean hasLeftJournal() {
		return this.hasLeftJournal;
	}

	public DiskSurvey survey(DiskSurvey.Question question) {
		return use((work) -> DiskSurvey.take(this.self.get(), work, question));
	}

	/**
	 * Kills the {@link OrphanProcesses} of some containers. It only logs a failure,
	 * because most crashes leave none, and a recovery must also work on a host that
	 * cannot run helpers.
	 */
	public void killOrphans(List<String> ids) {
		try {
			use((work) -> OrphanProcesses.kill(this.self.get(), work, (row) -> ids.contains(row.id())));
		}
		catch (EngineException | DaemonError ex) {
			logger.info("This node cannot look for processes that its daemon has lost: {}", ex.getMessage());
		}
	}

	/** Runs an operation, which gets the id for its helpers. */
	public <T> T use(Function<String, T> operation) {
		String work = begin();
		try {
			return operation.apply(work);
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
			listLeft().stream()
				.map((row) -> row.label(Labels.HELPER))
				.distinct()
				.forEach((work) -> removeHelpers(self, work));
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

}
