package com.deblox.dockermod.features.deploys.rollout;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.runs.RunOutput;

/**
 * Retires the old containers of a rollout: gives their names to their successors, and
 * stops them once they get no new requests. Thread-safe.
 */
final class OldReplicas {

	private final Deploy.Journal journal;

	private final RolloutState state;

	private final RolloutClients clients;

	private final Traffic traffic;

	private final RunOutput progress;

	OldReplicas(Deploy.Journal journal, RolloutState state, RolloutClients clients, Traffic traffic,
			RunOutput progress) {
		this.journal = journal;
		this.state = state;
		this.clients = clients;
		this.traffic = traffic;
		this.progress = progress;
	}

	/** Retires containers whose successors, if any, have not started yet. */
	void retire(List<ContainerDetails> containers, List<ReplicaGate.Created> successors) {
		stop(rename(containers, successors), this.traffic::withoutReplicas);
	}

	/** Retires replicas of one service whose successors serve already. */
	void handOver(List<ContainerDetails> replicas, List<ReplicaGate.Created> successors) {
		stop(rename(replicas, successors), (running, stop) -> this.traffic.without(running, () -> {
			this.clients.reload(replicas.getFirst().label(Labels.SERVICE));
			stop.run();
		}));
	}

	/**
	 * Comes before the stop, because a rollback brings back only the containers with a
	 * retired name.
	 * @return the containers that were not retired before
	 */
	private List<ContainerDetails> rename(List<ContainerDetails> containers, List<ReplicaGate.Created> successors) {
		this.state.checkWanted();
		EngineClient client = this.state.client();
		Set<String> retired = this.state.retired();
		List<ContainerDetails> old = containers.stream().filter((one) -> !retired.contains(one.id())).toList();
		Concurrently.forEach(old, (one) -> {
			this.state.noteRetired(one.id());
			client.rename(one.id(), this.journal.retiredName(one.name()));
		});
		Concurrently.forEach(successors, (one) -> client.rename(one.id(), one.name()));
		return old;
	}

	private void stop(List<ContainerDetails> old, BiConsumer<List<ContainerDetails>, Runnable> withoutTraffic) {
		List<ContainerDetails> running = old.stream().filter(ContainerDetails::isRunningOrRestarting).toList();
		running.forEach((one) -> this.progress.print(one.name(), "Stopping the old one"));
		withoutTraffic.accept(running,
				() -> Concurrently.forEach(old, (one) -> new Retirement(this.state.client()).retire(one.id())));
		running.forEach((one) -> this.progress.print(one.name(), "Stopped the old one"));
	}

}
