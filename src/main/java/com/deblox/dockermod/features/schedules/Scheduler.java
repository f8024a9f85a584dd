package com.deblox.dockermod.features.schedules;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import com.deblox.dockermod.features.failover.SplitSides;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the due runs of the projects whose home is this host. Thread-safe. */
final class Scheduler implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/** In this time, a restarted node is back, and a host has started its containers. */
	static final Duration SETTLING = Duration.ofMinutes(1);

	/** The two sides of a split notice it within this time of each other. */
	private static final Duration NOTICING = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(Scheduler.class);

	private final Jobs jobs;

	private final RecordsHome homes;

	private final OneOffs oneOffs;

	private final Holds holds;

	private final SplitSides sides;

	private final Executor threads;

	private final StartTurns turns = new StartTurns();

	private final Map<Job.Key, Job.Delay> delays = new ConcurrentHashMap<>();

	/** When each due job was last left to the other side of a split. */
	private final Map<Job.Key, Instant> yielded = new ConcurrentHashMap<>();

	private final BackgroundTask task = BackgroundTask.of("schedules", this::startDue).every(INTERVAL);

	Scheduler(Jobs jobs, RecordsHome homes, OneOffs oneOffs, Holds holds, SplitSides sides, Executor threads) {
		this.jobs = jobs;
		this.homes = homes;
		this.oneOffs = oneOffs;
		this.holds = holds;
		this.sides = sides;
		this.threads = threads;
	}

	Scheduler start() {
		this.task.startIdle();
		return this;
	}

	void startDue() {
		List<Job> due = this.jobs.all().filter(orSkip((job) -> job.isDue(this.jobs.clock().instant()))).toList();
		List<Job.Key> keys = due.stream().map(Job::key).toList();
		this.delays.keySet().retainAll(keys);
		this.yielded.keySet().retainAll(keys);
		due.stream()
			.filter(orSkip((job) -> !decide(job).isEmpty()))
			.sorted(Comparator.comparing((job) -> job.next().orElseThrow()))
			.collect(Collectors.groupingBy((job) -> job.project().owner()))
			.forEach((owner, own) -> this.threads.execute(() -> own.forEach(this::attempt)));
	}

	/** The failure of one job must not end the round. */
	private static Predicate<Job> orSkip(Predicate<Job> test) {
		return (job) -> {
			try {
				return test.test(job);
			}
			catch (RuntimeException ex) {
				warn(job, ex);
				return false;
			}
		};
	}

	private static void warn(Job job, RuntimeException ex) {
		logger.warn("The scheduled service {} of {} has not started: {}", job.service(), job.project().name(),
				ex.toString());
	}

	private void note(Job job, UnaryOperator<Job.Delay> change) {
		this.delays.compute(job.key(),
				(same, known) -> change.apply(Objects.requireNonNullElse(known, Job.Delay.NONE)));
	}

	/** Returns the steps that this node can take now, and notes what it waits for. */
	private List<Job.Step> decide(Job job) {
		if (!isReady(job)) {
			return List.of();
		}
		Instant now = this.jobs.clock().instant();
		Job.Delay before = this.delays.getOrDefault(job.key(), Job.Delay.NONE);
		String obstacle = findObstacle(job);
		if (obstacle != null) {
			note(job, (delay) -> delay.because("it waited in vain for " + obstacle, now));
		}
		else if (this.turns.has(job.key())
				&& job.findLast().filter((run) -> run.state() == RunRecord.State.STARTING).isPresent()
				&& job.isDueTwice(now)) {
			note(job, (delay) -> delay.because("the run before it was still starting", now));
		}
		return job.decide(now, new Job.Facts(this.jobs.isStopped(job) && !this.jobs.isInterrupted(job), obstacle,
				before, this.jobs.findRunning(job), this.jobs.findUpSince(job.project())));
	}

	/** A former home starts the due runs until it notices that it is cut off. */
	private @Nullable String findObstacle(Job job) {
		Node former = job.schedule().failsOver() ? null
				: this.sides.findFormerHost(this.jobs.catalog().indexed(job.project())).orElse(null);
		return (former != null && job.next().filter(former.since().plus(NOTICING)::isAfter).isPresent())
				? former.name() + ", which may have started this run" : this.jobs.findObstacle(job);
	}

	/**
	 * Whether the other side of a split may run a job whose own label does not allow
	 * that. After the split, the records of those runs need time to arrive.
	 */
	private boolean yields(Job job) {
		Instant now = this.jobs.clock().instant();
		if (!job.schedule().failsOver() && this.sides.mustYield(this.jobs.catalog().indexed(job.project()))) {
			this.yielded.put(job.key(), now);
		}
		Instant last = this.yielded.get(job.key());
		return last != null && Duration.between(last, now).abs().compareTo(SETTLING) < 0;
	}

	private boolean isReady(Job job) {
		Node self = this.jobs.nodes().find(this.jobs.nodes().self());
		if (self == null || !self.isTracked() || self.leaving() || !isOwn(job, self) || yields(job)) {
			return false;
		}
		boolean isHeld = this.holds.isChanging(job.project().owner(), job.project().name());
		note(job, (delay) -> delay.held(isHeld, this.jobs.clock().instant()));
		if (isHeld) {
			return false;
		}
		// a node that has just started may not know yet what runs, or who has stood in
		// for it
		return hasSettled(self) || !(job.schedule().failsOver() || this.jobs.isStopped(job));
	}

	private boolean isOwn(Job job, Node self) {
		ProjectId project = job.project();
		if (!this.homes.isAtHome(project, () -> this.jobs.catalog().homesOf(project.name(), project.owner()))) {
			return false;
		}
		if (project.home().equals(self.name())) {
			return true;
		}
		Node home = this.jobs.nodes().find(project.home());
		boolean isAbsent = (home != null) ? home.state() != NodeState.UP && hasSettled(home)
				: this.jobs.directory().isHomeGone(project);
		return job.schedule().failsOver() && isAbsent
				&& this.jobs.nodes().up().stream().sorted().limit(1).anyMatch(self.name()::equals);
	}

	private boolean hasSettled(Node node) {
		return Duration.between(node.since(), this.jobs.clock().instant()).abs().compareTo(SETTLING) >= 0;
	}

	/** Reads the job again, because the starts before it have taken time. */
	private void attempt(Job found) {
		Instant now = this.jobs.clock().instant();
		if (!this.turns.take(found.key(), now)) {
			note(found, (delay) -> (delay.reason().isEmpty() && !this.turns.has(found.key()))
					? delay.because("too many other jobs were starting", now) : delay);
			return;
		}
		try {
			this.jobs.records().refresh();
			this.jobs.all().filter((job) -> job.key().equals(found.key())).findFirst().ifPresent(this::run);
		}
		catch (RuntimeException ex) {
			warn(found, ex);
		}
		finally {
			this.turns.release(found.key());
		}
	}

	private void run(Job job) {
		for (Job.Step step : decide(job)) {
			if (step.state() == RunRecord.State.STARTING) {
				note(job, Job.Delay::attempted);
				this.oneOffs.start(job.project(), job.service(), job.causeOf(step),
						ProjectStarts.asOwner(job.project().owner(), RequestContext.ofNode()));
			}
			else {
				this.jobs.records()
					.omit(job.project(), job.service(), job.causeOf(step), this.jobs.nodes().self(), step.state(),
							step.reason());
			}
		}
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
