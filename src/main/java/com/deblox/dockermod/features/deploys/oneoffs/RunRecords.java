package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.modulith.NamedInterface;

/**
 * Stores the last detached runs of each service on all nodes. Each node drops the older
 * ones by the same rule, so they leave no deletions behind. Thread-safe.
 */
@NamedInterface("runs")
public final class RunRecords implements ProjectRecords {

	private static final int KEPT = 10;

	/** The run that goes on, and the last result. */
	private static final int FEWEST_KEPT = 2;

	/** With many services, a user keeps fewer runs of each. */
	private static final int MOST_OF_USER = 1000;

	private static final int LONGEST_REASON = 1000;

	/** A node that returns within this time does not bring forgotten runs back. */
	private static final Duration DELETION_KEPT = Duration.ofDays(30);

	private final DurableMap<RunRecord> map;

	private final Predicate<ProjectId> isDeployed;

	private final Clock clock;

	/** The names of the runs that this node is starting. */
	private final Set<String> starting = ConcurrentHashMap.newKeySet();

	RunRecords(DurableMap<RunRecord> map, Predicate<ProjectId> isDeployed, Clock clock) {
		this.map = map;
		this.isDeployed = isDeployed;
		this.clock = clock;
		map.expire(this::isExpired);
	}

	private boolean isExpired(RunRecord run) {
		RunRecord.Result result = run.result();
		if (result == null) {
			return false;
		}
		if (result.state() == RunRecord.State.FORGOTTEN) {
			return result.time() < this.clock.millis() - DELETION_KEPT.toMillis();
		}
		List<RunRecord> newer = of(run.project(), run.service()).stream()
			.takeWhile((other) -> other.number() > run.number())
			.toList();
		// the last scheduled one keeps its time from running again
		boolean isNeeded = run.cause().schedule() != 0
				&& newer.stream().allMatch((other) -> other.cause().schedule() == 0);
		return !isNeeded && (result.state() == RunRecord.State.PAUSED || isRepeated(run, newer)
				|| isSurplus(run, newer.stream().filter((other) -> other.state() != RunRecord.State.PAUSED).count()));
	}

	private boolean isSurplus(RunRecord run, long newer) {
		String owner = run.project().owner();
		return newer >= KEPT
				|| (newer >= FEWEST_KEPT && !owner.isEmpty() && (newer + 1) * countServices(owner) > MOST_OF_USER);
	}

	private long countServices(String owner) {
		return below(owner + "/").stream()
			.filter((run) -> run.state() != RunRecord.State.FORGOTTEN)
			.map((run) -> List.of(run.project().name(), run.service()))
			.distinct()
			.count();
	}

	/**
	 * An attempt gives way to the next result, so that repetitions push out no real run.
	 */
	private static boolean isRepeated(RunRecord run, List<RunRecord> others) {
		return run.cause().leavesDue() && run.result() != null
				&& others.stream()
					.anyMatch((other) -> other.service().equals(run.service()) && other.number() > run.number()
							&& other.cause().schedule() != 0 && other.result() != null);
	}

	private Collection<RunRecord> below(String prefix) {
		return this.map.copy().all().subMap(prefix, prefix + Character.MAX_VALUE).values();
	}

	/**
	 * Returns the runs of a project, also those at its former homes, the newest first.
	 */
	public List<RunRecord> of(ProjectId project) {
		List<RunRecord> all = below(RunRecord.prefixOf(project.projectName())).stream()
			.filter((run) -> run.state() != RunRecord.State.FORGOTTEN && (run.project().equals(project)
					|| !this.isDeployed.test(run.project()) || !this.isDeployed.test(project)))
			.sorted(Comparator.comparingLong(RunRecord::started).reversed())
			.toList();
		return all.stream().filter((run) -> !isRepeated(run, all)).toList();
	}

	public List<RunRecord> of(ProjectId project, String service) {
		return of(project).stream()
			.filter((run) -> run.service().equals(service))
			.sorted(Comparator.comparingLong(RunRecord::number).reversed())
			.toList();
	}

	/** Returns the runs of a project that have not ended, at any home. */
	public List<RunRecord> openOf(ProjectName project) {
		return below(RunRecord.prefixOf(project)).stream().filter((run) -> run.result() == null).toList();
	}

	/**
	 * Returns the runs of a node that have not ended, but for those that it is starting.
	 */
	List<RunRecord> openOn(NodeName node) {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((run) -> run.result() == null && run.node().equals(node.value())
					&& !(run.containerId().isEmpty() && this.starting.contains(run.name())))
			.toList();
	}

	/**
	 * Records a run, and then starts it. After a crash in between, it counts as failed.
	 * Its scheduled time stays due until {@link #spend}.
	 * @param start gets the name for the container
	 */
	<T> T start(ProjectId project, String service, RunRecord.Cause cause, NodeName self, Function<String, T> start) {
		if (cause.schedule() == 0 && !project.owner().isEmpty() && of(project, service).isEmpty()
				&& countServices(project.owner()) >= MOST_OF_USER) {
			throw new EngineException(ErrorCode.TOO_LARGE, null, "The cluster keeps the runs of " + MOST_OF_USER
					+ " services for one user: purge a project that you no longer need");
		}
		RunRecord run = next(project, service, cause, self).unspent();
		this.starting.add(run.name());
		try {
			this.map.write(run);
			return start.apply(run.name());
		}
		catch (RuntimeException ex) {
			boolean isCertain = ex instanceof EngineException failure && !failure.errorCode().mayHaveHappened();
			// if its host has started it all the same, the record of that one wins
			findStarting(project, run.name()).ifPresent((now) -> end(isCertain ? now.unspent() : now,
					RunRecord.State.FAILED, null, "it could not start: " + ex.getMessage()));
			throw ex;
		}
		finally {
			this.starting.remove(run.name());
		}
	}

	Optional<RunRecord> findStarting(ProjectId project, String name) {
		return Optional.ofNullable(this.map.copy().get(RunRecord.prefixOf(project.projectName()) + name))
			.filter((run) -> run.state() == RunRecord.State.STARTING);
	}

	/**
	 * Whether a scheduled time is done, as by a node that has stood in during a slow
	 * start.
	 */
	boolean isSpent(ProjectId project, String service, RunRecord.Cause cause) {
		return of(project, service).stream()
			.map(RunRecord::cause)
			.anyMatch((other) -> other.schedule() == cause.schedule() && other.due() >= cause.due());
	}

	/** Uses up the time of a scheduled run, before a host is asked to start it. */
	void spend(ProjectId project, String name) {
		findStarting(project, name).ifPresent((run) -> this.map.amend(run, run.spent()));
	}

	/** Records a time of a schedule for which no container starts. */
	public void omit(ProjectId project, String service, RunRecord.Cause cause, NodeName self, RunRecord.State state,
			String reason) {
		this.map.write(next(project, service, cause, self).ended(result(state, null, reason)));
	}

	/** Reads the records whose news are still on their way. Blocks. */
	public void refresh() {
		this.map.refresh();
	}

	private RunRecord next(ProjectId project, String service, RunRecord.Cause cause, NodeName self) {
		long number = 1 + of(project, service).stream().mapToLong(RunRecord::number).max().orElse(0);

		return new RunRecord(project, service, OneOffs.nameFor(project, service), number, cause, this.clock.millis(),
				self.value(), "", null, 0);
	}

	/**
	 * Notes that a host starts the container. That wins over a failure which the node
	 * that has asked it records meanwhile.
	 */
	RunRecord startOn(RunRecord run, NodeName host, String containerId) {
		return this.map.overrule(run, run.in(host, containerId));
	}

	void end(RunRecord run, RunRecord.State state, @Nullable Integer exitCode, String reason) {
		end(run, result(state, exitCode, reason));
	}

	void end(RunRecord run, RunRecord.Result result) {
		this.map.amend(run, run.ended(result));
	}

	private RunRecord.Result result(RunRecord.State state, @Nullable Integer exitCode, String reason) {
		return new RunRecord.Result(state, this.clock.millis(), exitCode,
				reason.substring(0, Math.min(reason.length(), LONGEST_REASON)));
	}

	/** It wins over the end that a host may be writing. */
	@Override
	public void forget(ProjectName project) {
		RunRecord.Result forgotten = result(RunRecord.State.FORGOTTEN, null, "");
		List.copyOf(below(RunRecord.prefixOf(project))).forEach((run) -> this.map.overrule(run, run.ended(forgotten)));
	}

}
