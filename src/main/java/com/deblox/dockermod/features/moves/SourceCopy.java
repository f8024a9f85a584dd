package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.OrphanProcesses;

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
				new Retirement(this.host.client()).retire(member.id());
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
		traffic.without(running, () -> running.forEach((one) -> new Retirement(this.host.client()).retire(one.id())));
	}

	Retirement.Crash crash() {
		return new Retirement.Crash(this.journal.members().stream().map(MoveJournal.Member::id).toList(),
				(ids) -> OrphanProcesses.kill(this.host, this.journal.id(), (row) -> ids.contains(row.id())));
	}

	/** Retires all containers at once, also those that may be stopping already. */
	void retire() {
		Concurrently.forEach(this.journal.members(),
				(member) -> new Retirement(this.host.client()).retire(member.id()));
	}

	/**
	 * Gives the containers their names and policies back, and starts those that ran.
	 * @throws DaemonError if the daemon refuses one, after the others have started
	 */
	void bringBack(Retirement.Crash crash, Consumer<String> warn) {
		EngineClient client = this.host.client();
		Retirement retirement = new Retirement(client, crash);
		List<String> errors = new CopyOnWriteArrayList<>();
		start(this.host, this.journal, MoveJournal.Member::id, (member) -> {
			try {
				if (retirement.bringBack(
						new Retirement.Retiree(member.id(), member.name(), member.runs(), member.policy()),
						client::start)) {
					return member.runs();
				}
				warn.accept("Somebody has removed " + member.name() + " on " + this.host.name() + " during the move.");
			}
			catch (DaemonError ex) {
				errors.add(member.name() + " does not come back: " + ex.getMessage());
			}
			return false;
		}, warn);
		if (!errors.isEmpty()) {
			throw new DaemonError(ErrorCode.CONFLICT.status(), errors.getFirst()
					+ ". Fix that, or remove the container directly at the daemon of " + this.host.name());
		}
	}

	/** Starts the containers of a target that is in use, and only warns if one fails. */
	static void startAnyway(DataHost host, MoveJournal journal, Consumer<String> warn) {
		start(host, journal, MoveJournal.Member::name,
				(member) -> member.runs() && attempt(host, member, warn, () -> host.client().start(member.name())),
				warn);
	}

	/**
	 * Lets a starter go through the members in their order, and checks those that it
	 * starts.
	 */
	private static void start(DataHost host, MoveJournal journal, Function<MoveJournal.Member, String> reference,
			Predicate<MoveJournal.Member> starter, Consumer<String> warn) {
		StartupCheck startup = new StartupCheck(host.client());
		Set<MoveJournal.Member> started = ConcurrentHashMap.newKeySet();
		for (List<MoveJournal.Member> level : MoveJournal.levels(journal.members())) {
			Concurrently.forEach(level, (member) -> {
				if (starter.test(member)) {
					started.add(member);
				}
				if (member.awaited() && started.contains(member)) {
					attempt(host, member, warn, () -> startup.untilHealthy().await(reference.apply(member)));
				}
			});
		}
		host.client().pause(OrphanProcesses.NOTICE);
		// Check them one at a time, because their helpers have the same name.
		for (MoveJournal.Member member : started) {
			attempt(host, member, warn, () -> restartIfLost(host, journal, reference.apply(member)));
		}
		Concurrently.forEach(List.copyOf(started),
				(member) -> attempt(host, member, warn, () -> startup.connectAfterCrash(reference.apply(member))));
	}

	/** Starts a container again if the daemon believes that it has exited. */
	private static void restartIfLost(DataHost host, MoveJournal journal, String reference) {
		ContainerDetails container = host.client().inspect(reference);
		boolean restarts = container.restartCount() > 0;
		if (restarts || !container.isRunning()) {
			host.client().stop(container);
			if (killOrphans(host, journal) != OrphanProcesses.Found.NOTHING || restarts) {
				host.client().start(reference);
			}
		}
	}

	static OrphanProcesses.Found killOrphans(DataHost host, MoveJournal journal) {
		return OrphanProcesses.kill(host, journal.id(), (row) -> journal.hasMember(row.name()));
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
		Concurrently.forEach(this.journal.members(),
				(member) -> new Retirement(this.host.client()).discard(member.id()));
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
