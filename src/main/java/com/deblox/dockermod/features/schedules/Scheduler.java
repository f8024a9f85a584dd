package com.deblox.dockermod.features.schedules;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.features.deploys.oneoffs.RunRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the due runs of the projects whose home is this host. Thread-safe. */
final class Scheduler implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/** In this time, a restarted node is back, and a host has started its containers. */
	static final Duration SETTLING = Duration.ofMinutes(1);

	/** Each start runs compose. The further ones stay due. */
	private static final int AT_ONCE = 4;

	private static final Logger logger = LoggerFactory.getLogger(Scheduler.class);

	private final Jobs jobs;

	private final OneOffs oneOffs;

	private final Holds holds;

	private final Executor threads;

	/**
	 * The owners for whom a thread starts runs, so that none of them holds up the others.
	 */
	private final Set<String> busy = ConcurrentHashMap.newKeySet();

	/** The project and the service of each due job that a change has held up. */
	private final Set<List<Object>> waiting = ConcurrentHashMap.newKeySet();

	private final BackgroundTask task = BackgroundTask.of("schedules", this::startDue).every(INTERVAL);

	Scheduler(Jobs jobs, OneOffs oneOffs, Holds holds, Executor threads) {
		this.jobs = jobs;
		this.oneOffs = oneOffs;
		this.holds = holds;
		this.threads = threads;
	}

	Scheduler start() {
		this.task.startIdle();
		return this;
	}

	void startDue() {
		List<Job> all = this.jobs.all().toList();
		all.stream()
			.map(Job::project)
			.distinct()
			.filter((project) -> !this.jobs.directory().isKnown(project.home()))
			.forEach(this::follow);
		List<Job> due = all.stream().filter((job) -> job.isDue(this.jobs.clock().instant())).toList();
		this.waiting.retainAll(due.stream().map(Scheduler::keyOf).toList());
		due.stream()
			.filter(this::isReady)
			.collect(Collectors.groupingBy((job) -> job.project().owner()))
			.forEach((owner, own) -> {
				if ((owner.isEmpty() || this.busy.size() < AT_ONCE) && this.busy.add(owner)) {
					this.threads.execute(() -> {
						own.forEach(this::attempt);
						this.busy.remove(owner);
					});
				}
			});
	}

	/**
	 * Takes over the records of a project whose new home is this host.
	 * @return whether it has a new home, on any host
	 */
	private boolean follow(ProjectId project) {
		NodeName heir = this.jobs.directory().heirOf(project);
		if (this.jobs.nodes().self().equals(heir)) {
			this.jobs.catalog().followFailover(project);
		}
		return heir != null;
	}

	private static List<Object> keyOf(Job job) {
		return List.of(job.project(), job.service());
	}

	private boolean isReady(Job job) {
		Node self = this.jobs.nodes().find(this.jobs.nodes().self());
		if (self == null || !self.isTracked() || self.leaving() || !isOwn(job, self)) {
			return false;
		}
		if (this.holds.isChanging(job.project().owner(), job.project().name())) {
			this.waiting.add(keyOf(job));
			return false;
		}
		// a node that has just started may not know yet what runs, or who has stood in
		// for it
		return hasSettled(self) || !(job.schedule().failsOver() || this.jobs.isStopped(job));
	}

	private boolean isOwn(Job job, Node self) {
		ProjectId project = job.project();
		if (follow(project)) {
			return false;
		}
		// a label can give the containers to another owner, so these count, too
		List<String> homes = this.jobs.catalog().homesOf(project.name(), project.owner());
		if (!homes.contains(project.node())) {
			if (homes.contains(self.name().value())) {
				this.jobs.catalog().followFailover(project);
			}
			if (this.jobs.directory().get(project).isLeft()) {
				return false;
			}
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
		try {
			this.jobs.records().refresh();
			this.jobs.all()
				.filter((job) -> keyOf(job).equals(keyOf(found)) && isReady(job))
				.findFirst()
				.ifPresent(this::run);
		}
		catch (RuntimeException ex) {
			logger.warn("The scheduled service {} of {} has not started: {}", found.service(), found.project().name(),
					ex.toString());
		}
	}

	private void run(Job job) {
		Job.Facts facts = new Job.Facts(this.jobs.isStopped(job), this.waiting.remove(keyOf(job)),
				this.jobs.findRunning(job), this.jobs.findUpSince(job.project()));
		for (Job.Step step : job.decide(this.jobs.clock().instant(), facts)) {
			if (step.state() == RunRecord.State.STARTING) {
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
