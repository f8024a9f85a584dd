package com.deblox.dockermod.features.deploys.runs;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work that changes projects on this host, and keeps its output. A run continues
 * if its client disconnects, or if the client's token expires. Thread-safe.
 */
public final class ComposeRuns {

	/** The longest wait for a whole run, which can call compose many times. */
	public static final Duration LONGEST_WAIT = Duration.ofHours(6);

	private static final Logger logger = LoggerFactory.getLogger(ComposeRuns.class);

	private static final int REMEMBERED = 16;

	private final PermitPool permits = new PermitPool(null,
			"Compose is already changing too many projects on this host", 6, 2);

	/** The last run of each project, the oldest first. */
	private final Map<ProjectId, RunOutput> runs = new LinkedHashMap<>();

	public synchronized @Nullable RunOutput last(ProjectId project) {
		return this.runs.get(project);
	}

	public synchronized void remember(ProjectId project, RunOutput progress) {
		this.runs.remove(project);
		this.runs.values().removeIf((run) -> this.runs.size() >= REMEMBERED && run.isOver());
		this.runs.put(project, progress);
	}

	/**
	 * Starts a run.
	 * @param release ends the hold of the project, also if the run is refused
	 */
	public RunOutput start(ProjectId project, RequestContext context, Runnable release, Preparation preparation)
			throws IOException, InterruptedException {
		List<Runnable> ends = new ArrayList<>(List.of(release));
		RunOutput progress = new RunOutput(() -> ends.forEach(Runnable::run));
		try {
			ends.add(this.permits.acquire(context.caller())::close);
			Runnable work = preparation.prepare(progress);
			remember(project, progress);
			Thread.ofPlatform().daemon().name("compose").start(() -> progress.end(run(work, context)));
			return progress;
		}
		catch (IOException | InterruptedException | RuntimeException | Error ex) {
			progress.end(null);
			throw ex;
		}
	}

	private static @Nullable RuntimeException run(Runnable work, RequestContext context) {
		try {
			work.run();
			return null;
		}
		catch (DaemonError | EngineException ex) {
			return ex;
		}
		catch (RuntimeException | Error ex) {
			// end the run even after an Error, or its project would stay busy forever
			logger.warn("Compose did not run to its end [{}]", context.id(), ex);
			return new DeployFailure("Compose did not run to its end: " + ex.getMessage());
		}
	}

	/** Calls compose outside of a client's request. */
	public static <T> T unchecked(ComposeWork<T> work) {
		try {
			return work.run();
		}
		catch (IOException ex) {
			throw new DeployFailure("Compose could not run: " + ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

	/** Work that starts the program compose. */
	@FunctionalInterface
	public interface ComposeWork<T> {

		T run() throws IOException, InterruptedException;

	}

	/** The part of a run for which its client waits. An exception refuses the run. */
	@FunctionalInterface
	public interface Preparation {

		/** Returns the rest of the work. */
		Runnable prepare(RunOutput progress) throws IOException, InterruptedException;

	}

}
