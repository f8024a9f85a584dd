package com.deblox.dockermod.features.schedules;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.NextRuns;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecords;
import com.deblox.dockermod.features.problems.ContainerFailures;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import org.jspecify.annotations.Nullable;

/** The scheduled services of all projects. It answers from memory, on any node. */
record Jobs(ProjectDirectory directory, ProjectCatalog catalog, RunRecords records, Nodes nodes,
		ContainerFailures failures, Clock clock) implements NextRuns, ProblemSource {

	/** Docker gives this code to the containers that it finds dead when it starts. */
	private static final int LOST_EXIT_CODE = 255;

	/** In this time, the node of a container has reported its crash. */
	private static final Duration REPORTING = Duration.ofSeconds(15);

	Stream<Job> all() {
		return this.catalog.schedules()
			.entrySet()
			.stream()
			.flatMap((project) -> project.getValue()
				.entrySet()
				.stream()
				.map((one) -> new Job(project.getKey(), one.getKey(), one.getValue(),
						this.records.of(project.getKey(), one.getKey()))));
	}

	/** Whether none of the project's replicas runs. */
	boolean isStopped(Job job) {
		return !job.schedule().standalone() && replicasOf(job).noneMatch(Jobs::isActive);
	}

	private static boolean isActive(ContainerEntry replica) {
		return replica.isRunning() || replica.state().equals("restarting");
	}

	private Stream<ContainerEntry> replicasOf(Job job) {
		return this.catalog.indexed(job.project()).stream().filter((entry) -> !entry.has(ReplicaTrait.ONE_OFF));
	}

	/**
	 * Whether a stopped project has crashed, or ended with its host or its Docker, for
	 * all that is known, and not by somebody's wish.
	 */
	boolean isInterrupted(Job job) {
		Instant upSince = findUpSince(job.project());
		boolean wasDown = upSince != null && job.next().filter(upSince.plus(Scheduler.SETTLING)::isAfter).isPresent();
		return hasCrashed(job)
				|| (job.findLast().filter((run) -> run.state() == RunRecord.State.PAUSED).isEmpty() && replicasOf(job)
					.anyMatch((replica) -> wasDown || Objects.equals(replica.exitCode(), LOST_EXIT_CODE)));
	}

	/** The replicas that have ended last decide. A stop can have any exit code. */
	private boolean hasCrashed(Job job) {
		long last = replicasOf(job).mapToLong(ContainerEntry::since).max().orElse(0);
		boolean isFresh = Duration.between(Instant.ofEpochSecond(last), this.clock.instant())
			.abs()
			.compareTo(REPORTING) < 0;
		return replicasOf(job).filter((replica) -> replica.since() == last)
			.anyMatch((replica) -> this.failures.hasFailed(replica)
					|| (isFresh && Objects.requireNonNullElse(replica.exitCode(), 0) != 0));
	}

	/** Names what a run would have to wait for, as in {@code db to be healthy}. */
	@Nullable String findObstacle(Job job) {
		if (isStopped(job)) {
			return "the project's containers to start";
		}
		return job.schedule()
			.needs()
			.entrySet()
			.stream()
			.flatMap((need) -> Stream.ofNullable(findObstacle(job, need.getKey(), need.getValue())))
			.findFirst()
			.orElse(null);
	}

	private @Nullable String findObstacle(Job job, String service, String condition) {
		List<ContainerEntry> replicas = replicasOf(job)
			.filter((one) -> service.equals(one.labels().get(Labels.SERVICE)))
			.toList();
		if (condition.equals(Dependency.COMPLETED)) {
			// a prune removes the container of an init service
			return replicas.stream()
				.anyMatch((one) -> isActive(one) || Objects.requireNonNullElse(one.exitCode(), 0) != 0)
						? service + " to succeed" : null;
		}
		List<ContainerEntry> running = replicas.stream().filter(ContainerEntry::isRunning).toList();
		if (running.isEmpty()) {
			return service + " to start";
		}
		List<ContainerEntry> reached = running.stream()
			.filter((one) -> Stream.ofNullable(this.nodes.find(one.node()))
				.anyMatch((host) -> host.state() == NodeState.UP))
			.toList();
		if (reached.isEmpty()) {
			return running.getFirst().node() + ", the host of " + service;
		}
		return (condition.equals(Dependency.HEALTHY)
				&& reached.stream().noneMatch((one) -> one.health() == null || "healthy".equals(one.health())))
						? service + " to be healthy" : null;
	}

	/**
	 * Names a run that has not ended. One on a lost host counts, unless the job fails
	 * over.
	 */
	@Nullable String findRunning(Job job) {
		Predicate<NodeName> counts = (host) -> !this.nodes.isGone(host)
				&& (!job.schedule().failsOver() || this.nodes.up().contains(host));
		return Stream
			.concat(job.runs()
				.stream()
				.filter((run) -> run.result() == null && counts.test(new NodeName(run.node())))
				.map(RunRecord::name),
					this.catalog.indexed(job.project())
						.stream()
						.filter((entry) -> entry.isRunning() && job.service().equals(entry.labels().get(Labels.SERVICE))
								&& counts.test(entry.node()))
						.map(ContainerEntry::name))
			.findFirst()
			.orElse(null);
	}

	/** Returns the time since which the home of a project is up, if it is. */
	@Nullable Instant findUpSince(ProjectId project) {
		Node home = this.nodes.find(project.home());
		return (home != null && home.state() == NodeState.UP) ? home.since() : null;
	}

	@Override
	public List<Next> of(ProjectId project) {
		return all().filter((job) -> job.project().equals(project))
			.map((job) -> new Next(job.service(), job.schedule().cron(), job.schedule().zone(),
					isStopped(job) ? null : job.next().map(Instant::toString).orElse(null),
					(job.isDue(this.clock.instant()) && !isStopped(job)) ? findObstacle(job) : null))
			.toList();
	}

	@Override
	public List<Problem> problems() {
		Map<ProjectId, List<Job.Trouble>> found = new HashMap<>();
		all().forEach((job) -> job.findTrouble(this.clock.instant(), () -> isStopped(job))
			.ifPresent((trouble) -> found.computeIfAbsent(job.project(), (project) -> new ArrayList<>()).add(trouble)));
		return found.entrySet().stream().map((one) -> describe(one.getKey(), one.getValue())).toList();
	}

	private static Problem describe(ProjectId project, List<Job.Trouble> troubles) {
		return Problem.of(Problem.Kind.JOB_FAILED, project.home(), project.name() + " on " + project.node(),
				project.owner(), troubles.getFirst().since(),
				troubles.stream().map(Job.Trouble::reason).collect(Collectors.joining("; ")) + ". 'dockermod status -p "
						+ project.projectName().asArguments() + "' shows the runs",
				troubles.stream().map(Job.Trouble::detail).collect(Collectors.joining("\n")));
	}

}
