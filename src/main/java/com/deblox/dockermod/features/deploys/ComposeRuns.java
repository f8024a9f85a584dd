package com.deblox.dockermod.features.deploys;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeProgram;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the compose commands that change projects on this host. A run has the rights of
 * its client, and continues if that client disconnects. Thread-safe.
 * <p>
 * A run also continues if the client's token expires. Compose reads the model from its
 * standard input, so {@code docker compose ls} shows a dash as the project's file.
 */
final class ComposeRuns {

	/** The longest wait for a whole run, which can call compose many times. */
	static final Duration LONGEST_WAIT = Duration.ofHours(6);

	private static final Logger logger = LoggerFactory.getLogger(ComposeRuns.class);

	private static final int REMEMBERED = 16;

	private final ComposeProgram program;

	private final PlaceClaims claims;

	private final ComposeCalls calls;

	private final PermitPool permits = new PermitPool(null,
			"Compose is already changing too many projects on this host", 6, 2);

	/** The last run of each project, the oldest first. */
	private final Map<ProjectId, RunOutput> runs = new LinkedHashMap<>();

	ComposeRuns(ComposeProgram program, ComposeCalls calls, PlaceClaims claims) {
		this.program = program;
		this.calls = calls;
		this.claims = claims;
	}

	synchronized @Nullable RunOutput last(ProjectId project) {
		return this.runs.get(project);
	}

	/**
	 * Starts a run.
	 * @param preparation runs first, while no other run can change the project. Its
	 * exception refuses the run
	 */
	RunOutput start(ProjectId project, RequestContext context, Consumer<RunOutput> preparation, Work work) {
		RunOutput progress = reserve(project, context.caller());
		try {
			preparation.accept(progress);
		}
		catch (RuntimeException ex) {
			progress.end(ex.getMessage());
			synchronized (this) {
				this.runs.remove(project, progress);
			}
			throw ex;
		}
		Thread.ofPlatform().daemon().name("compose").start(() -> progress.end(run(project, work, context, progress)));
		return progress;
	}

	synchronized boolean isIdle(ProjectId project) {
		RunOutput last = this.runs.get(project);
		return last == null || last.isOver();
	}

	/** Fails if a run could not start now. */
	void checkReady(ProjectId project) {
		checkIdle(project);
		this.program.checkInstalled();
	}

	private void checkIdle(ProjectId project) {
		if (!isIdle(project)) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"Compose is already changing " + project.name() + ": wait for its end");
		}
	}

	private synchronized RunOutput reserve(ProjectId project, Caller caller) {
		checkIdle(project);
		RunOutput progress = new RunOutput(this.permits.acquire(caller)::close);
		this.runs.remove(project);
		this.runs.values().removeIf((run) -> this.runs.size() >= REMEMBERED && run.isOver());
		this.runs.put(project, progress);
		return progress;
	}

	/**
	 * Claims the project, so that a new one is created on this host even if a setting
	 * places projects by load.
	 */
	private Closeable claim(ProjectId project, RequestContext context) {
		String name = ContainerEntry.project(project.name(), context.caller().ownerOfNew(null));
		this.claims.claim(PlaceClaims.Kind.PROJECT, name, new NodeName(project.node()), context);
		this.claims.extend(PlaceClaims.Kind.PROJECT, name, ComposeCalls.LIMIT);
		return () -> this.claims.release(PlaceClaims.Kind.PROJECT, name);
	}

	private @Nullable String run(ProjectId project, Work work, RequestContext context, RunOutput progress) {
		try (Closeable _ = claim(project, context)) {
			return work.run(progress);
		}
		catch (DaemonError | EngineException ex) {
			return ex.getMessage();
		}
		catch (IOException | InterruptedException | RuntimeException | Error ex) {
			// end the run even after an Error, or its project would stay busy forever
			logger.warn("Compose did not run to its end [{}]", context.id(), ex);
			return "Compose did not run to its end: " + ex.getMessage();
		}
	}

	/** Calls compose once, and returns its error or {@code null}. */
	@Nullable String call(ComposeProgram.Command command, Caller caller, UnaryOperator<Engine> filter, Consumer<String> lines) {
		try {
			this.calls.call(command, caller, filter, lines);
			return null;
		}
		catch (ComposeFailure ex) {
			return ex.getMessage();
		}
	}

	/** The work of a run. */
	@FunctionalInterface
	interface Work {

		/** Returns the error of the run, or {@code null}. */
		@Nullable String run(RunOutput progress) throws InterruptedException;

	}

}
