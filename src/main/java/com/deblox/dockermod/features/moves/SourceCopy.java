package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Stops, resumes or removes the old copy on this host. The recovery can repeat each
 * method.
 */
record SourceCopy(DataHost host, MoveJournal journal) {

	private static final int ATTEMPTS = 3;

	private static final Duration AGAIN = Duration.ofSeconds(2);

	/** Stops the containers, dependents first, and frees their names. */
	void stop() {
		MoveJournal.levels(this.journal.members())
			.reversed()
			.forEach((level) -> Concurrently.forEach(level, (member) -> {
				halt(this.host, member.id());
				freeName(member);
			}));
	}

	void freeName(MoveJournal.Member member) {
		this.host.client().rename(member.id(), TemporaryName.MOVED.of(member.name()));
	}

	/** Takes the old containers that still run out of the traffic, and stops them. */
	void stopRunning(Traffic traffic) {
		List<ContainerDetails> running = this.journal.members()
			.stream()
			.flatMap((member) -> Stream.ofNullable(this.host.client().find(member.id())))
			.filter(ContainerDetails::isRunningOrRestarting)
			.toList();
		traffic.without(running, () -> running.forEach((one) -> halt(this.host, one.id())));
	}

	/** Stops a container, and clears its restart policy so that it stays stopped. */
	static void halt(DataHost host, String id) {
		ContainerDetails container = host.client().find(id);
		if (container != null) {
			host.client().stop(container);
			// Do this after the stop: the daemon can refuse it during a restart.
			host.client().setRestartPolicy(id, JsonNodeFactory.instance.objectNode().put("Name", "no"));
		}
	}

	/**
	 * Gives the containers their names and policies back, and starts those that ran.
	 * @param mayBeStopping whether the move may have asked for their stop
	 */
	void resume(boolean mayBeStopping, Consumer<String> warn) {
		EngineClient client = this.host.client();
		Concurrently.forEach(this.journal.members(), (member) -> attempt(this.host, member, warn, () -> {
			ContainerDetails container = client.inspect(member.id());
			if (mayBeStopping) {
				// Finish any stop from before the crash, or it could end the new process.
				client.stop(container);
			}
			client.setRestartPolicy(member.id(), member.policy());
			if (!container.name().equals(member.name())) {
				client.rename(member.id(), member.name());
			}
		}));
		startAnyway(this.host, this.journal, MoveJournal.Member::id, warn);
	}

	/** Starts the containers of the valid copy, and only warns if one of them fails. */
	static void startAnyway(DataHost host, MoveJournal journal, Function<MoveJournal.Member, String> reference,
			Consumer<String> warn) {
		StartupCheck startup = new StartupCheck(host.client());
		Set<MoveJournal.Member> started = ConcurrentHashMap.newKeySet();
		for (List<MoveJournal.Member> level : MoveJournal.levels(journal.members())) {
			Concurrently.forEach(level.stream().filter(MoveJournal.Member::runs).toList(), (member) -> {
				if (attempt(host, member, warn, () -> host.client().start(reference.apply(member)))) {
					started.add(member);
				}
				if (member.awaited() && started.contains(member)) {
					attempt(host, member, warn, () -> startup.await(reference.apply(member)));
				}
			});
		}
		host.client().pause(OrphanProcesses.NOTICE);
		// Check them one at a time, because their helpers have the same name.
		for (MoveJournal.Member member : started) {
			attempt(host, member, warn, () -> OrphanProcesses.restartIfLost(host, journal, reference.apply(member)));
		}
		Concurrently.forEach(List.copyOf(started),
				(member) -> attempt(host, member, warn, () -> startup.connectAfterCrash(reference.apply(member))));
	}

	/** Retries a step, because a daemon that has just started can refuse it briefly. */
	private static boolean attempt(DataHost host, MoveJournal.Member member, Consumer<String> warn, Runnable work) {
		for (int attempt = 1;; attempt++) {
			try {
				work.run();
				return true;
			}
			catch (DaemonError ex) {
				if (attempt == ATTEMPTS) {
					warn.accept(member.name() + " needs your help on " + host.name() + ": " + ex.getMessage());
					return false;
				}
				host.client().pause(AGAIN);
			}
		}
	}

	/** Removes the containers and networks, and keeps the data in old volumes. */
	void remove(Consumer<String> warn) {
		HelperContainer.removeAll(this.host, this.journal.id());
		Concurrently.forEach(this.journal.members(), (member) -> this.host.client().remove(member.id(), false));
		List<VolumeDetails> unused = new ArrayList<>();
		for (String name : Stream.concat(this.journal.volumes().stream(), this.journal.places().oldVolumes().stream())
			.toList()) {
			VolumeDetails volume = this.host.client().findVolume(name);
			if (volume != null && this.host.listContainers("volume", name).isEmpty()) {
				unused.add(volume);
			}
			else if (volume != null) {
				warn.accept("A new container on " + this.host.name() + " uses the old volume " + name
						+ ", so it keeps its name: remove both.");
			}
		}
		new HostVolumes(this.host, this.journal.id()).retire(unused.stream().filter(HostVolumes::hasOwnData).toList(),
				this.journal.subject().name(), this.journal.subject().project());
		unused.forEach((volume) -> this.host.delete("volumes", volume.name()));
		removeNetworks(this.host, this.journal.places().oldNetworks());
	}

	/** Removes the unused networks. Docker itself would ignore stopped containers. */
	static void removeNetworks(DataHost host, List<String> networks) {
		List<ContainerSummary> containers = host.listContainers();
		networks.stream()
			.filter((name) -> containers.stream().flatMap(ContainerView::networks).noneMatch(name::equals))
			.forEach((name) -> host.delete("networks", name));
	}

}
