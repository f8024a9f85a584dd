package com.deblox.dockermod.features.deploys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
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
		DeploySettlement settlement) {

	/** Writes the journal, and then the files. */
	Deploy begin(DeployRun run) {
		Caller caller = run.context().caller();
		DeployPlanner.Goal goal = run.draft().goal();
		Deploy deploy = new Deploy(run.project(),
				this.history.nextNumber(run.project(), !this.places.unavailableHosts().isEmpty()), Deploy.State.RUNNING,
				0, this.history.now(), caller.name(), run.order().rollbackTo(), run.draft().layout(), goal.files(),
				Map.of(), goal.versions(), Map.of(), List.of(),
				new Deploy.Journal(RequestId.random().value(), caller.toText(), List.of(), this.places.self().value(),
						List.of(), this.files.describe(run), null));
		try {
			this.history.record(deploy);
			run.draft().findings().objections().forEach(run.progress()::print);
			this.files.save(run, deploy);
		}
		catch (DaemonError | EngineException ex) {
			this.settlement.settle(deploy, run.context(), run.progress());
			throw ex;
		}
		run.draft().findings().warnings().forEach(run.progress()::print);
		run.progress().add(Map.of("versions", ProjectDraft.versionsOf(run.order().draft().files())));
		return deploy;
	}

	/**
	 * Runs the rest of a deploy.
	 * @throws DeployFailure unless all services run in their new version
	 */
	void run(DeployRun run, Deploy begun) {
		Deploy.Journal journal = Objects.requireNonNull(begun.journal());
		Deploy deploy = begun;
		List<DeployStep> plan;
		try {
			this.images.pull(run.model(), run.order().images(), run.context(), run.progress());
			Map<String, List<ContainerSummary>> existing = list(run);
			plan = this.planner.plan(run.draft().goal(), existing, run.context());
			run.progress().add(Map.of("plan", plan));
			List<ContainerSummary> rows = existing.values().stream().flatMap(List::stream).toList();
			if (rows.isEmpty() || run.draft().goal().changesNetwork()) {
				deploy = advance(begun.with(journal.with(new Deploy.Whole(rows.stream().map(DockerObject::id).toList(),
						run.order().images().pinned()))));
			}
			else {
				List<ContainerDetails> before = new ArrayList<>();
				journal = journal.with(describe(run, plan, rows, before), this.places.unavailableHosts());
				deploy = advance(begun.with(journal));
				new Rollout(run, new Project(before), journal, this.compose, this.containers, this.images,
						this.lifecycle)
					.run(plan, () -> checkOwn(begun));
				deploy = advance(succeeded(run, deploy, plan));
			}
		}
		catch (DaemonError | EngineException ex) {
			throw rollBack(run, deploy, ex);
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
					one.restartPolicy(),
					plan.stream().anyMatch((step) -> step.service().equals(service) && step.startsFirst())));
		}
		return replicas;
	}

	private DeployFailure rollBack(DeployRun run, Deploy deploy, RuntimeException cause) {
		if (this.history.isTakenOver(deploy)) {
			return takenOver();
		}
		boolean hasBegun = !Objects.requireNonNull(deploy.journal()).replicas().isEmpty();
		run.progress().print(hasBegun ? "Rolling back" : "");
		// the nodes can have a later record that the disk has refused
		this.history.put(deploy);
		DeploySettlement.Outcome outcome = this.settlement.settle(deploy, run.context(), run.progress());
		List<String> lines = new ArrayList<>(List.of(String.valueOf(cause.getMessage())));
		if (!outcome.faults().isEmpty()) {
			lines.add("The rollback to the former version is not complete, because of " + outcome.faults().getFirst()
					+ ". " + (outcome.isOver() ? "" : "The node keeps trying. ")
					+ "'dockermod ps -a' shows the containers.");
		}
		else if (hasBegun) {
			lines.add("The deploy is rolled back: all services are as they were" + (run.draft()
				.goal()
				.waiting()
				.lost()
				.isEmpty() ? "."
						: " on the available hosts. The replicas of the others may be given up, until the next deploy creates them again."));
		}
		return outcome.faults().isEmpty() ? new DeployFailure(String.join("\n", lines))
				: DeployFailure.partial(String.join("\n", lines), List.of());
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
				this.history.put(deploy.forgotten());
			}
			throw ex;
		}
		Deploy done = succeeded(run, deploy, List.of()).with(null);
		this.history.put(done);
		finish(run, done);
	}

	private Deploy succeeded(DeployRun run, Deploy running, List<DeployStep> plan) {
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
		return running.succeeded(
				this.images.describe(run.draft().images(), now, run.order().sent() != null, run.context()),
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
	 * Removes the old containers. The history does not keep a deploy that only repeats
	 * the last one, unless it tells an unfinished one that it is superseded.
	 */
	private void finish(DeployRun run, Deploy deploy) {
		List<String> faults = (deploy.journal() != null)
				? this.settlement.settle(deploy, run.context(), run.progress()).faults() : List.of();
		this.settlement.settleEarlier(run.project(), run.context(), run.progress());
		if (this.history.unfinished(run.project()).isEmpty()
				&& this.history.of(run.project()).stream().skip(1).limit(1).anyMatch(deploy::repeats)) {
			this.history.put(deploy.forgotten());
		}
		this.images.release(this.history.trim(run.project()), this.history.all());
		this.files.confirm(run);
		run.order().images().pinned().forEach((service, image) -> {
			String tag = run.draft().images().getOrDefault(service, image);
			if (run.order().rollbackTo() != null && !tag.equals(image)) {
				run.progress()
					.print(tag + " still means another image than " + service
							+ " runs now. The next deploy or 'docker compose up' brings that one back, unless you build or push a new one.");
			}
		});
		if (!faults.isEmpty()) {
			throw new DeployFailure(
					"The node keeps trying to remove the old containers, because of " + faults.getFirst());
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
		this.containers.health(run.project(), now, run.context()).await(unwell, run.progress());
		for (ContainerSummary row : unwell) {
			String stopped = Project.describeStopped(row.name(), client.find(row.id()));
			if (stopped != null && !journal.hasCreated(row)
					&& journal.replicas().stream().anyMatch((one) -> one.runs() && one.name().equals(row.name()))) {
				throw new DeployFailure(stopped);
			}
		}
	}

}
