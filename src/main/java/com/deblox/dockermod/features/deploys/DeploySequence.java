package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.DeployStep.Action;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;

/**
 * The phases of a deploy, in their order: journal, files, pull, plan, rollout, and the
 * record of its success. A failure before that record rolls it back.
 */
record DeploySequence(DeployHistory history, DeployedFiles files, DeployImages images, DeployPlanner planner,
		ProjectContainers containers, ProjectPlaces places, ComposeCalls compose, Lifecycle lifecycle,
		DeploySettlement settlement, DeployPulls pulls) {

	DeployRun prepare(DeployPlan plan, RequestContext context, RunOutput progress) {
		return new DeployRun(plan.goal().project(), plan.goal().order(), plan, context, progress,
				findFormerVolumes(plan, context));
	}

	/** Finds the anonymous volumes that a rollback needs, and objects to missing ones. */
	Map<String, Map<String, String>> findFormerVolumes(DeployPlan plan, RequestContext context) {
		return this.history.of(plan.goal().project())
			.stream()
			.filter((one) -> Objects.equals(one.number(), plan.goal().order().rollbackTo()))
			.findFirst()
			.map((earlier) -> AnonymousVolumes.findFormer(earlier, plan,
					(name) -> this.containers.has("volumes", name, context)))
			.orElse(Map.of());
	}

	/** Writes the journal, and then the files. */
	Deploy begin(DeployRun run) {
		Caller caller = run.context().caller();
		Goal goal = run.plan().goal();
		Deploy deploy = new Deploy(run.project(),
				this.history.nextNumber(run.project(), !this.places.unavailableHosts().isEmpty()), Deploy.State.RUNNING,
				0, this.history.now(), caller.name(), run.order().rollbackTo(), run.plan().layout(), goal.files(),
				Map.of(), goal.versions(), Map.of(), List.of(),
				new Deploy.Journal(RequestId.random().value(), caller.toText(), List.of(), this.places.self().value(),
						List.of(), this.files.describe(run.plan(), run.context()), null),
				DeployReport.of(this.history.of(run.project())
					.stream()
					.filter((one) -> Objects.equals(one.number(), run.order().rollbackTo()))
					.map((one) -> one.described().commit())
					.findFirst()
					.orElse(run.order().extras().commit())));
		try {
			this.history.record(deploy);
			run.plan().findings().objections().forEach(run.progress()::print);
			this.files.save(run.plan(), deploy, run.context(), run.progress()::print);
		}
		catch (DaemonError | EngineException ex) {
			this.settlement.settle(deploy, run.context(), run.progress());
			this.history.noteFailure(deploy, String.valueOf(ex.getMessage()), "");
			throw ex;
		}
		run.plan().findings().warnings().forEach(run.progress()::print);
		run.progress().add(Map.of("versions", ProjectDraft.versionsOf(run.order().draft().files())));
		return deploy;
	}

	/**
	 * Runs the rest of a deploy.
	 * @throws DeployFailure unless all services run in their new version
	 */
	void run(DeployRun run, Deploy begun) {
		try {
			change(run, begun);
		}
		catch (DeployFailure ex) {
			this.history.noteFailure(begun, run.progress().conceal(String.valueOf(ex.getMessage())),
					run.progress().tail());
			throw ex;
		}
	}

	private void change(DeployRun run, Deploy begun) {
		Deploy.Journal journal = Objects.requireNonNull(begun.journal());
		Deploy deploy = begun;
		List<DeployStep> plan;
		List<ContainerDetails> before = new ArrayList<>();
		try {
			boolean hasPulled = this.pulls.pull(run);
			Map<String, List<ContainerSummary>> existing = hasPulled ? list(run) : run.plan().containers();
			plan = hasPulled ? this.planner.plan(run.plan().goal(), existing, run.context()) : run.plan().steps();
			deploy = begun.withReport(begun.described().planned(plan, changes(run, existing).newImages(plan)));
			run.progress().add(Map.of("plan", plan));
			List<ContainerSummary> rows = ProjectContainers.rowsOf(existing);
			if (rows.isEmpty() || run.plan().goal().changesNetwork()) {
				deploy = advance(deploy.with(journal.with(new Deploy.Whole(rows.stream().map(DockerObject::id).toList(),
						run.order().images().pinned()))));
			}
			else if (plan.stream().allMatch((step) -> step.is(Action.KEEP)) && rows.stream()
				.noneMatch((row) -> !row.status().equals("exited")
						&& run.model().isNeeded(row.label(Labels.SERVICE), Dependency.COMPLETED))) {
				deploy = advance(succeeded(run, deploy, plan, Map.of()));
			}
			else {

				journal = journal.with(describe(run, plan, rows, before), this.places.unavailableHosts());
				deploy = advance(deploy.with(journal));
				RolloutState rollout = new RolloutState(run, new Project(before), this.containers,
						() -> checkOwn(begun));
				NewReplicas fresh = new NewReplicas(run, journal, rollout, this.compose, this.containers, this.images);
				new Rollout(run, journal, rollout, fresh, this.lifecycle).run(plan);
				deploy = advance(succeeded(run, deploy, plan, ReplacedLogs.read(run,
						before.stream().filter((one) -> rollout.retired().contains(one.id())), rollout.client())));
			}
		}
		catch (DaemonError | EngineException ex) {
			throw rollBack(run, deploy, before, ex);
		}
		if (deploy.state() == Deploy.State.DONE) {
			List<DeployStep> waiting = plan.stream().filter((step) -> step.is(Action.WAIT)).toList();
			try {
				finish(run, deploy);
				checkRest(run, journal, waiting);
			}
			catch (DaemonError | EngineException ex) {
				throw DeployFailure.partial(
						ex.getMessage() + "\nApart from that, the new version of " + run.project().name() + " runs.",
						deploy.waiting());
			}
			return;
		}
		try {
			startWhole(run, deploy, false);
		}
		catch (DaemonError | EngineException ex) {
			throw DeployFailure.partial(
					ex.getMessage() + "\nThis deploy has no rollback, so what it has created of the new version stays.",
					List.of());
		}
	}

	private ServiceChanges changes(DeployRun run, Map<String, List<ContainerSummary>> listed) {
		return this.planner.changes(run.plan().goal(), listed, this.images.finder(run.context()));
	}

	private Deploy advance(Deploy next) {
		checkOwn(next);
		return this.history.record(next);
	}

	private void checkOwn(Deploy deploy) {
		if (this.history.isTakenOver(deploy)) {
			throw takenOver();
		}
	}

	private DeployFailure takenOver() {
		return DeployFailure.partial(this.places.self()
				+ " was cut off, and another node has taken over the project meanwhile: 'dockermod rollback --list' shows which version runs.",
				List.of());
	}

	private Map<String, List<ContainerSummary>> list(DeployRun run) {
		return this.containers.list(run.project(), run.context());
	}

	/**
	 * Describes the containers for the journal.
	 * @param inspected gets them
	 */
	private List<Deploy.Replica> describe(DeployRun run, List<DeployStep> plan, List<ContainerSummary> rows,
			List<ContainerDetails> inspected) {
		List<Deploy.Replica> replicas = new ArrayList<>();
		for (ContainerSummary row : rows) {
			ContainerDetails one = this.containers.client(run.context()).inspect(row.id());
			String service = one.label(Labels.SERVICE);
			// an older node takes no hold
			if (!TemporaryName.original(one.name()).equals(one.name())) {
				throw new DeployFailure(one.name() + " is part of an update or a move that goes on: wait for its end");
			}
			inspected.add(one);
			replicas.add(new Deploy.Replica(one.name(), ProjectContainers.nodeOf(row).value(),
					one.isRunningOrRestarting() && !run.model().isNeeded(service, Dependency.COMPLETED),
					one.restartPolicy(), plan.stream()
						.anyMatch((step) -> step.service().equals(service) && step.startsFirst() && !step.limited())));
		}
		return replicas;
	}

	private DeployFailure rollBack(DeployRun run, Deploy deploy, List<ContainerDetails> before,
			RuntimeException cause) {
		if (this.history.isTakenOver(deploy)) {
			return takenOver();
		}
		// the nodes can have a later record that the disk has refused
		this.history.put(deploy);
		return new FailedRun(run, deploy, before, this.containers.client(run.context())).rollBack(this.settlement,
				cause);
	}

	/**
	 * Runs or repeats a deploy that has no rollback.
	 * @param isRepeated whether something has interrupted it
	 */
	void startWhole(DeployRun run, Deploy deploy, boolean isRepeated) {
		WholeStart start = new WholeStart(run, Objects.requireNonNull(deploy.journal()), this.compose, this.containers);
		try {
			start.run();
		}
		catch (DeployFailure ex) {
			if (!start.isWorthRepeating(isRepeated)) {
				this.history.put(deploy.failed());
			}
			throw ex;
		}
		Deploy done = succeeded(run, deploy, List.of(), Map.of()).with(null);
		this.history.put(done);
		finish(run, done);
	}

	private Deploy succeeded(DeployRun run, Deploy running, List<DeployStep> plan, Map<String, String> logs) {
		List<String> waiting = plan.stream().filter((step) -> step.is(Action.WAIT)).map(DeployStep::service).toList();
		Map<String, List<ContainerSummary>> now = list(run);
		waiting.forEach(now::remove);
		// a waiting service has not read its new files, so the next deploy must see a
		// change
		Map<String, Map<String, String>> versions = new TreeMap<>(running.versions());
		for (String service : waiting) {
			versions.put(service,
					this.history.of(run.project())
						.stream()
						.findFirst()
						.map((last) -> last.versions().get(service))
						.orElse(Map.of()));
		}
		ServiceChanges changes = changes(run, now);
		Map<String, DeployReport.Service> services = run.model()
			.services()
			.keySet()
			.stream()
			.filter((name) -> now.containsKey(name) && !run.order().extras().skipped().contains(name))
			.collect(Collectors.toMap(Function.identity(), changes::describe));
		return running.withReport(running.described().ended(services, logs))
			.succeeded(this.images.describe(run.plan().images(), now, !run.order().origin().isApply(), run.context()),
					findOverlapping(run, now), waiting, versions);
	}

	/**
	 * Finds the services whose new replicas can start first. The history stores them for
	 * moves, because the containers do not show {@code update_config}.
	 */
	private Map<String, String> findOverlapping(DeployRun run, Map<String, List<ContainerSummary>> now) {
		ComposePlan plan = new ComposePlan(run.model(), now);
		Map<String, String> hashes = new TreeMap<>();
		run.current(now)
			.stream()
			.collect(Collectors.groupingBy((row) -> row.label(Labels.SERVICE)))
			.forEach((name, rows) -> {
				if (Obstacle
					.find(run.model().entry("services", name),
							this.containers.inspect(rows.getFirst(), run.context()).image(), rows, plan.shares(name))
					.isEmpty()) {
					hashes.put(name, rows.getFirst().label(Labels.CONFIG_HASH));
				}
			});
		return hashes;
	}

	/**
	 * Removes the old containers, and what the history no longer needs.
	 */
	private void finish(DeployRun run, Deploy deploy) {
		DeploySettlement.Outcome outcome = (deploy.journal() != null)
				? this.settlement.settle(deploy, run.context(), run.progress())
				: new DeploySettlement.Outcome(true, List.of());
		this.settlement.settleEarlier(run.project(), run.context(), run.progress());
		List<String> faults = new ArrayList<>(outcome.faults());
		// a deploy without changes must not hide that the last one could not reload a
		// proxy
		if (deploy.described().changes().isEmpty() && this.history.of(run.project())
			.stream()
			.flatMap((one) -> Stream.ofNullable(one.failure()))
			.anyMatch(DeployReport.Failure::open)) {
			faults.addAll(new StaticProxies(this.containers.client(run.context())).reload(run.current(list(run))));
		}
		this.history.closeFailures(run.project());
		if (faults.isEmpty()) {
			this.history.mergeRepeated(deploy);
		}
		this.images.release(this.history.trim(run.project()), this.history.all());
		this.files.confirm(run.plan(), run.context());
		run.order()
			.images()
			.pinned()
			.entrySet()
			.stream()
			.filter((pinned) -> run.order().rollbackTo() != null
					&& !run.order().extras().skipped().contains(pinned.getKey()))
			.flatMap((pinned) -> Stream.ofNullable(run.plan().images().get(pinned.getKey()))
				.filter((tag) -> !tag.equals(pinned.getValue())))
			.distinct()
			.forEach((tag) -> run.progress()
				.print(tag
						+ " still means another image than the one that runs now. The next deploy or 'docker compose up' brings that one back, unless you build or push a new one."));
		if (!faults.isEmpty()) {
			throw new DeployFailure((outcome.isOver() ? "The deploy is not complete"
					: "The node keeps trying to remove the old containers") + ", because of " + faults.getFirst());
		}
	}

	/**
	 * Reports the services that wait, those that failed before the deploy, and those that
	 * have ended during it. None of them causes a rollback.
	 */
	private void checkRest(DeployRun run, Deploy.Journal journal, List<DeployStep> waiting) {
		if (!waiting.isEmpty()) {
			throw new DeployFailure("These services wait for the next deploy:\n" + WaitingServices.describe(waiting));
		}
		Map<String, List<ContainerSummary>> now = list(run);
		EngineClient client = this.containers.client(run.context());
		List<ContainerSummary> unwell = run.current(now)
			.stream()
			.filter((row) -> !run.model().isNeeded(row.label(Labels.SERVICE), Dependency.COMPLETED)
					&& !client.inspect(row.id()).isWell())
			.toList();
		this.containers.health(run.project(), now, run.context(), run.progress()).await(unwell, run.progress());
		for (ContainerSummary row : unwell) {
			String stopped = Project.describeStopped(row.name(), client.find(row.id()));
			if (stopped != null && !journal.hasCreated(row) && journal.hasRun(row)) {
				throw new DeployFailure(stopped);
			}
		}
	}

}
