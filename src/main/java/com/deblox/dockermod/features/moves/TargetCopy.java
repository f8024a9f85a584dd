package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.OrphanProcesses;

/**
 * The containers and volumes that a move has created at the target so far. The move can
 * repeat each method after a crash.
 *
 * @param host the target
 */
record TargetCopy(DataHost host, MoveJournal journal) {

	/**
	 * A container gets this many starts, because its program can exit until a server that
	 * it needs is ready.
	 */
	private static final int ATTEMPTS = 3;

	private static final Duration AGAIN = Duration.ofSeconds(2);

	private List<ContainerSummary> containers() {
		return this.host.listContainers("label", RequestId.LABEL + "=" + this.journal.request());
	}

	/** Whether somebody has started a container that the move has created. */
	boolean hasRun() {
		return containers().stream().anyMatch(TargetCopy::hasRun);
	}

	private static boolean hasRun(ContainerSummary row) {
		return !row.status().equals("created");
	}

	/**
	 * Kills the orphans of a crash, and returns whether clients may have written to this
	 * copy. It finds the containers by their names, because users can have created them
	 * again.
	 */
	boolean recover() {
		// ask first, because the daemon takes the end of a shim for the end of a run
		boolean hasRun = this.host.listContainers()
			.stream()
			.anyMatch((row) -> hasRun(row) && this.journal.hasMember(row.name()));
		return SourceCopy.killOrphans(this.host, this.journal) == OrphanProcesses.Found.PROGRAMS || hasRun;
	}

	/** Returns the containers and volumes that this copy lacks, as after a prune. */
	List<String> missing() {
		return Stream
			.concat(this.journal.members()
				.stream()
				.map(MoveJournal.Member::name)
				.filter((name) -> this.host.client().find(name) == null),
					this.journal.volumes().stream().filter((name) -> this.host.client().findVolume(name) == null))
			.toList();
	}

	/** Names the containers that ran well at the source, and do not run here. */
	List<String> findStopped() {
		return this.journal.members()
			.stream()
			.filter(MoveJournal.Member::well)
			.flatMap((member) -> Stream
				.ofNullable(Project.describeStopped(member.name(), this.host.client().find(member.name()))))
			.toList();
	}

	/**
	 * Starts the containers that ran at the source, and waits until they pass the startup
	 * check.
	 * @param whenStarted runs after the last start
	 * @throws DaemonError if one does not run
	 */
	void start(Runnable whenStarted) {
		StartupCheck check = new StartupCheck(this.host.client());
		for (List<MoveJournal.Member> level : MoveJournal.levels(this.journal.members())) {
			forEach(level, MoveJournal.Member::runs, (member) -> this.host.client().start(member.name()));
			forEach(level, MoveJournal.Member::awaited, (member) -> await(member, check.untilHealthy()));
		}
		whenStarted.run();
		forEach(this.journal.members(), MoveJournal.Member::well, (member) -> await(member, check));
	}

	private static void forEach(List<MoveJournal.Member> members, Predicate<MoveJournal.Member> test,
			Consumer<MoveJournal.Member> work) {
		Concurrently.forEach(members.stream().filter(test).toList(), (member) -> {
			try {
				work.accept(member);
			}
			catch (DaemonError ex) {
				throw new DaemonError(ex.status(), member.name() + " does not run: " + ex.getMessage());
			}
		});
	}

	private void await(MoveJournal.Member member, StartupCheck check) {
		EngineClient client = this.host.client();
		for (int attempt = 1;; attempt++) {
			try {
				check.await(member.name());
				return;
			}
			catch (DaemonError ex) {
				if (attempt == ATTEMPTS || client.inspect(member.name()).restartCount() == 0) {
					throw ex;
				}
				client.pause(AGAIN);
				// the restart also resets the daemon's restart count
				client.restart(member.name());
			}
		}
	}

	/** Stops the containers for good. */
	void halt() {
		Concurrently.forEach(containers(), (row) -> new Retirement(this.host.client()).retire(row.id()));
	}

	/** Removes the helpers, and the volumes that held the data during the copy. */
	void removeHelpers() {
		HelperContainer.removeAll(this.host, this.journal.id());
		HostVolumes volumes = new HostVolumes(this.host, this.journal.id());
		this.journal.volumes().forEach((name) -> this.host.delete("volumes", volumes.stagingName(name)));
	}

	/**
	 * Removes the copy. If it may have run, its folders and the data of its volumes stay.
	 */
	void remove(boolean mayHaveRun) {
		List<ContainerSummary> containers = containers();
		List<ContainerSummary> others = new ArrayList<>(this.host.listContainers());
		others.removeIf(
				(row) -> HelperContainer.isOfNode(row) || row.label(RequestId.LABEL).equals(this.journal.request()));
		List<VolumeDetails> volumes = this.host.listVolumes()
			.stream()
			.filter((volume) -> volume.label(RequestId.LABEL).equals(this.journal.request()))
			// the driver of a shared volume would delete its data for all hosts
			.filter((volume) -> !HostVolumes.isShared(volume) || HostVolumes.hasProjectFiles(volume))
			// users can have started to use the copy while the source was lost
			.filter((volume) -> others.stream().flatMap(ContainerView::volumes).noneMatch(volume.name()::equals))
			.toList();
		if (mayHaveRun || hasRun()) {
			halt();
			new HostVolumes(this.host, this.journal.id()).retire(
					volumes.stream().filter(HostVolumes::hasOwnData).toList(), this.journal.subject().name(),
					this.journal.subject().project());
		}
		else {
			eraseFolders(others);
		}
		Concurrently.forEach(containers, (row) -> this.host.client().removeKeepingLog(row.id()));
		removeHelpers();
		volumes.forEach((volume) -> this.host.delete("volumes", volume.name()));
		SourceCopy.removeNetworks(this.host, this.journal.places().newNetworks());
	}

	/**
	 * Erases what the move has copied into folders that no other container uses. If the
	 * helper does not exist, the move has copied nothing.
	 */
	private void eraseFolders(List<ContainerSummary> others) {
		HelperContainer helper = HelperContainer.of(this.host, this.journal.id(), DataCopy.ROLE);
		List<String> trees = this.journal.folders()
			.stream()
			.filter((folder) -> others.stream().noneMatch((row) -> FolderSelector.uses(row, folder)))
			.map(MovedFolder::tree)
			.toList();
		if (!trees.isEmpty() && this.host.client().find(helper.name()) != null) {
			// the restart also kills a copy that still runs
			this.host.client().restart(helper.name());
			helper.open(trees, "erase").text();
		}
	}

}
