package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.DeployStep.Action;
import tools.jackson.databind.JsonNode;

/**
 * Executes the step of one service in a {@link Rollout}.
 */
final class ServiceRollout {

	private final Rollout rollout;

	private final DeployStep step;

	private final String name;

	private final ComposeModel model;

	private final JsonNode service;

	private final EngineClient client;

	private final boolean isJob;

	/** Whether a replica of the new version runs, so that {@code pre_start} is done. */
	private boolean hasStarted;

	/** The ids of all containers that the service has had until now. */
	private final Set<String> known = new HashSet<>();

	/** The new replicas as they were when they took over. */
	private final List<ContainerDetails> proved = new ArrayList<>();

	/** The ids of the new replicas whose port a later service may open. */
	private final List<String> unreached = new ArrayList<>();

	private SiteRoutes.Arrival arrival = SiteRoutes.Arrival.NONE;

	ServiceRollout(Rollout rollout, DeployStep step) {
		this.rollout = rollout;
		this.step = step;
		this.name = step.service();
		this.model = rollout.model();
		this.service = this.model.entry("services", this.name);
		this.client = rollout.client();
		this.isJob = this.model.isNeeded(this.name, Dependency.COMPLETED);
	}

	/**
	 * Adds, replaces, starts and removes replicas, in an order that keeps as many as
	 * possible running.
	 * @param restarts whether the replicas that stay must restart
	 */
	void run(boolean restarts) {
		List<ContainerDetails> all = this.rollout.replicas(this.name);
		all.forEach((one) -> this.known.add(one.id()));
		if (this.isJob && !this.step.is(Action.WAIT)) {
			all.forEach((one) -> Lifecycle.awaitEnd(one, this.client));
		}
		if (this.step.is(Action.KEEP, Action.WAIT)) {
			return;
		}
		this.arrival = this.rollout.sites().expectSuccessors(this.name);
		Set<Integer> numbers = new HashSet<>();
		List<ContainerDetails> staying = all.stream()
			.filter((one) -> numbers.size() < this.step.containers() && numbers.add(Rollout.numberOf(one)))
			.toList();
		List<ContainerDetails> surplus = all.stream().filter((one) -> !staying.contains(one)).toList();
		boolean startsFirst = this.step.startsFirst();
		this.hasStarted = !this.step.is(Action.RECREATE) && staying.stream().anyMatch(ContainerDetails::isRunning);
		if (!startsFirst) {
			this.rollout.retire(surplus, List.of(), false);
		}
		if (this.step.is(Action.RECREATE)) {
			replace(staying, startsFirst);
		}
		else {
			resume(staying, restarts);
		}
		add(IntStream.iterate(1, (number) -> number + 1)
			.filter((number) -> !numbers.contains(number))
			.limit(this.step.containers() - staying.size())
			.mapToObj((number) -> new ReplicaGate.Slot(number, null))
			.toList());
		if (startsFirst) {
			this.rollout.retire(surplus, List.of(), false);
		}
	}

	private void replace(List<ContainerDetails> replicas, boolean startsFirst) {
		UpdateConfig config = UpdateConfig.of(this.service);
		boolean isFirst = true;
		for (List<ContainerDetails> old : replicas.stream()
			.gather(Gatherers.windowFixed(Math.min(replicas.size() + 1,
					this.step.limited() ? 1 : config.groupSize(startsFirst || this.step.order() == null))))
			.toList()) {
			this.client.pause(isFirst ? Duration.ZERO : config.delay());
			isFirst = false;
			List<ReplicaGate.Created> created = create(
					old.stream().map((one) -> new ReplicaGate.Slot(Math.max(1, Rollout.numberOf(one)), one)).toList(),
					(successors) -> {
						if (!startsFirst) {
							this.rollout.retire(old, successors, false);
						}
					});
			List<String> ids = created.stream().map(ReplicaGate.Created::id).toList();
			await(ids);
			if (lendsNetwork()) {
				this.unreached.addAll(ids);
			}
			else {
				this.rollout.sites().awaitRequests(this.arrival, this.name, ids);
			}
			monitor(created, config.monitor());
			if (startsFirst) {
				this.rollout.retire(old, created, true);
			}
			if (!this.isJob) {
				this.rollout.clients().reload(this.name);
			}
		}
		if (!this.isJob && config.order() == null) {
			this.rollout.clients().replaced(this.step);
		}
	}

	private boolean lendsNetwork() {
		return this.model.all("services")
			.anyMatch((other) -> other.path("network_mode").asString("").equals("service:" + this.name));
	}

	/**
	 * Watches new replicas for some time. One that replaces a working replica fails the
	 * deploy if it exits, even with the code 0.
	 */
	private void monitor(List<ReplicaGate.Created> created, Duration time) {
		List<ContainerDetails> watched = created.stream()
			.filter((one) -> !this.isJob && Stream.ofNullable(one.old()).anyMatch(ContainerDetails::isWell))
			.map((one) -> this.client.inspect(one.id()))
			.toList();
		this.proved.addAll(watched);
		watch(watched, time);
	}

	/**
	 * Watches the replicas that have restarted since they were well. They may only have
	 * missed a service that was being replaced.
	 */
	void checkAgain() {
		this.rollout.sites().awaitRequests(this.arrival, this.name, this.unreached);
		List<ContainerDetails> restarted = this.proved.stream()
			.flatMap((first) -> Stream.of(this.client.inspect(first.id()))
				.filter((now) -> now.restartCount() > first.restartCount()))
			.toList();
		restarted.forEach((one) -> this.rollout.progress().print(one.name(), "Waiting, because it has restarted"));
		watch(restarted, restarted.isEmpty() ? Duration.ZERO : ServiceHealth.RESTARTS);
	}

	private void watch(List<ContainerDetails> watched, Duration time) {
		Deadline end = Deadline.in(time);
		do {
			this.client.pause(end.remaining(Duration.ofSeconds(1)));
			for (ContainerDetails first : watched) {
				ContainerDetails now = this.client.inspect(first.id());
				if (!now.isWell() || now.restartCount() > first.restartCount()) {
					throw new DeployFailure(this.rollout.health(List.of()).describe(now.id()));
				}
			}
		}
		while (!end.isExpired());
	}

	private void add(List<ReplicaGate.Slot> slots) {
		if (!slots.isEmpty()) {
			awaitIfNeeded(create(slots, (created) -> {
			}).stream().map(ReplicaGate.Created::id).toList());
		}
	}

	private List<ReplicaGate.Created> create(List<ReplicaGate.Slot> slots,
			Consumer<List<ReplicaGate.Created>> beforeStart) {
		ReplicaGate gate = gate(this.known, slots, beforeStart);
		this.rollout.up(this.name, slots.size(), gate, !this.hasStarted);
		this.hasStarted = true;
		for (ReplicaGate.Created created : gate.created()) {
			this.known.add(created.id());
			this.rollout.started(created.id(), created.host(), created.name(), this.name);
		}
		if (gate.created().size() != slots.size()) {
			throw new DeployFailure(
					"Somebody else changes the containers of " + this.name + " at the same time: deploy it again");
		}
		return gate.created();
	}

	private ReplicaGate gate(Set<String> hidden, List<ReplicaGate.Slot> slots,
			Consumer<List<ReplicaGate.Created>> beforeStart) {

		Set<String> all = new HashSet<>(hidden);
		all.addAll(this.rollout.sites().outgoing());
		return new ReplicaGate(this.rollout.template(this.name), all, slots, beforeStart);
	}

	/**
	 * Restarts the replicas that run one at a time, and lets compose start the others.
	 */
	private void resume(List<ContainerDetails> replicas, boolean restarts) {

		List<ContainerDetails> stopped = replicas.stream().filter((one) -> this.isJob || !one.isRunning()).toList();
		for (ContainerDetails replica : replicas) {
			if (restarts && !stopped.contains(replica)) {
				this.rollout.restart(replica, ProjectHooks.of(this.service));
			}
		}
		if (!stopped.isEmpty()) {
			this.rollout.up(this.name, replicas.size(), gate(Set.of(), List.of(), (created) -> {
			}), !this.hasStarted);
			this.hasStarted = true;
			stopped.forEach((one) -> this.rollout.started(one.id(), null, one.name(), this.name));
			awaitIfNeeded(stopped.stream().map(DockerObject::id).toList());
		}
	}

	/**
	 * Waits only for a job, or for a service that others need healthy. The rollout checks
	 * the rest at its end, because they may need a service that starts later.
	 */
	private void awaitIfNeeded(List<String> ids) {
		if (this.isJob || this.model.isNeeded(this.name, Dependency.HEALTHY)) {
			await(ids);
		}
	}

	/** Whether each service that waits for a job has {@code required: false} for it. */
	static boolean isOptionalJob(ComposeModel model, String name) {
		return model.isNeeded(name, Dependency.COMPLETED) && model.all("services")
			.map((other) -> other.path("depends_on").path(name))
			.noneMatch((needed) -> needed.isObject() && needed.path("required").asBoolean(true));
	}

	private void await(List<String> ids) {
		if (this.isJob) {
			for (String id : ids) {
				ContainerDetails job = Lifecycle.awaitEnd(this.client.inspect(id), this.client);
				if (isOptionalJob(this.model, this.name)) {
					this.rollout.progress()
						.print(job.name(), "Exited with code " + job.exitCode(0) + ", and is not required");
				}
			}
		}
		this.rollout.await(ids);
	}

}
