package com.deblox.dockermod.features.deploys.runs;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work that changes projects on this host, and keeps its output. A run continues
 * if its client disconnects, or if the client's token expires. Thread-safe.
 */
public final class ComposeRuns {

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
	 * Reserves the place of a run, unless this host has too many.
	 * @param release ends the hold of the project, also if the run is refused
	 */
	public Slot reserve(ProjectId project, RequestContext context, Runnable release) {
		try {
			Runnable free = this.permits.acquire(context.caller())::close;
			return new Slot(project, context, new RunOutput(() -> {
				release.run();
				free.run();
			}));
		}
		catch (RuntimeException | Error ex) {
			release.run();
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
			return DeployFailure.unfinished(ex);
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

	/** The place of one run. Closing it gives it up, unless the run has started. */
	public final class Slot implements AutoCloseable {

		private final ProjectId project;

		private final RequestContext context;

		private final RunOutput output;

		private boolean hasStarted;

		private Slot(ProjectId project, RequestContext context, RunOutput output) {
			this.project = project;
			this.context = context;
			this.output = output;
		}

		public RunOutput output() {
			return this.output;
		}

		/** Does the work on a thread of its own, which then ends the output. */
		public RunOutput start(Runnable work) {
			remember(this.project, this.output);
			Thread.ofPlatform().daemon().name("compose").start(() -> this.output.end(run(work, this.context)));
			this.hasStarted = true;
			return this.output;
		}

		@Override
		public void close() {
			if (!this.hasStarted) {
				this.output.end(null);
			}
		}

	}

}
