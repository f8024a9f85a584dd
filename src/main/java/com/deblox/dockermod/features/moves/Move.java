package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.jspecify.annotations.Nullable;

/**
 * One move from this host. {@link #copy} copies the data and creates the containers at
 * the target. {@link #settle} then finishes the move or rolls it back, depending on the
 * phase of its journal, also after a crash. Only the source decides, so the two hosts
 * cannot disagree.
 */
final class Move {

	/**
	 * A rollback removes the copy twice, with this pause between, because a request from
	 * before the failure can reach the target late.
	 */
	private static final Duration LATE = Duration.ofSeconds(1);

	private final Parts parts;

	private final MoveStatus status;

	private final DataHost source;

	private final DataHost target;

	/** The journal whose containers nobody else may change, or {@code null}. */
	private volatile @Nullable MoveJournal frozen;

	/** The journal as this process last saw it. */
	private MoveJournal.@Nullable Entry last;

	private volatile boolean isTargetAbandoned;

	/**
	 * Whether the daemon may still execute a stop of an old container. Nobody knows after
	 * a crash, so a rollback then restarts them.
	 */
	private boolean mayBeStopping = true;

	/** The waits for the ingress hosts, by container name. A crash loses them. */
	private final Map<String, SiteRoutes.Arrival> arrivals = new ConcurrentHashMap<>();

	private boolean startsFirst;

	Move(MoveJournal journal, Parts parts) {
		this.parts = parts;
		this.status = new MoveStatus(journal, parts.hosts().nodes().self());
		this.source = parts.hosts().open(parts.hosts().nodes().self(), journal.context(), this.status::checkWanted);
		this.target = parts.hosts().open(new NodeName(journal.target()), journal.context(), this.status::checkWanted);
	}

	MoveStatus status() {
		return this.status;
	}

	@Nullable MoveJournal frozen() {
		return this.frozen;
	}

	/** Whether the old containers are back, and only the copy at the target is left. */
	boolean isCleaning() {
		return this.last != null && this.last.phase().cleansUp();
	}

	void enter(MoveJournal.Entry entry) {
		this.frozen = entry.phase().freezes() ? entry.journal() : null;
		this.last = entry;
		this.status.enter(entry.phase());
	}

	/** Copies everything, and ends in the phase {@code STARTING} unless it throws. */
	void copy(MovePlan plan) {
		MoveJournal first = plan.journal();
		TargetBuilder builder = new TargetBuilder(this.source, this.target, plan, this.parts.images(), this.status);
		ensureNetworks(plan);
		plan.selection().containers().forEach(builder::prepare);
		enter(new MoveJournal.Entry(first, MoveJournal.Phase.COPYING));
		plan.selection().containers().forEach(builder::trialCreate);
		DataCopy data = first.trees().isEmpty() ? null
				: new DataCopy(first, plan.left(), this.source, this.target, this.status);
		if (data != null) {
			data.whileRunning();
		}

		this.status.refuseCancel();
		this.frozen = first;
		MoveSelection now = readAgain(plan.selection());
		List<TargetBuilder.PreparedContainer> preparedContainers = now.containers()
			.stream()
			.map(builder::prepare)
			.toList();
		MoveJournal journal = first.with(MoveJournal.membersOf(now.containers()));
		journal.write(this.source, MoveJournal.Phase.STOPPING);
		journal.remove(this.source, MoveJournal.Phase.COPYING);
		this.parts.hosts().checkUp(this.target.name());
		enter(new MoveJournal.Entry(journal, MoveJournal.Phase.STOPPING));
		SiteRoutes routes = this.parts.lifecycle().routes();
		now.containers()
			.stream()
			.filter((one) -> routes.findLocalSite(List.of(one)).isEmpty())
			.forEach((one) -> this.arrivals.put(one.name(), routes.expectReplacements(List.of(one))));
		this.startsFirst = plan.startsFirst();
		this.mayBeStopping = !plan.startsFirst();
		if (plan.startsFirst()) {
			journal.members().forEach(new SourceCopy(this.source, journal)::freeName);
		}
		else {
			this.parts.lifecycle().traffic().withoutReplicas(now.containers(), () -> {
				this.status.beginDowntime();
				new SourceCopy(this.source, journal).stop();
			});
		}
		if (data != null) {
			data.finish();
		}
		// during the copy, the owner can have removed the networks, and another owner can
		// have taken their names
		ensureNetworks(plan);
		builder.build(now.volumes(), preparedContainers, journal.members());
		journal.advance(this.source, MoveJournal.Phase.STOPPING, MoveJournal.Phase.STARTING);
	}

	private void ensureNetworks(MovePlan plan) {
		plan.networks()
			.forEach((network) -> this.parts.networks()
				.ensure(network.name(), this.target.name(), network.json(), plan.journal().context()));
	}

	/**
	 * Reads the selection again: a copy can take hours, and users can start and stop the
	 * containers meanwhile.
	 */
	private MoveSelection readAgain(MoveSelection before) {
		MoveSelection now = MoveSelection.of(this.source, before.order());
		now.checkMovable();

		if (!identity(now).equals(identity(before))) {
			throw DataHost.refusal("Somebody has changed the containers, volumes or networks of "
					+ before.order().name() + " during the copy: move it again");
		}
		return now;
	}

	private static List<Object> identity(MoveSelection selection) {
		return List.of(selection.containers().stream().collect(Collectors.toMap(DockerObject::id, DockerObject::name)),
				selection.volumes().stream().map(DockerObject::name).toList(), selection.networks());
	}

	/**
	 * Finishes the move, or rolls it back. It throws if a host does not answer, and can
	 * then be repeated.
	 * @param isRepair whether anything has interrupted the move
	 */
	void settle(boolean isRepair) {
		this.status.refuseCancelQuietly();
		MoveJournal.Entry entry = read();
		while (entry != null) {
			enter(entry);
			MoveJournal journal = entry.journal();
			MoveJournal.Phase next = step(journal, entry.phase(), isRepair);
			if (next == null) {
				journal.remove(this.source, MoveJournal.Phase.COPYING);
				journal.remove(this.source, entry.phase());
				break;
			}
			journal.advance(this.source, entry.phase(), next);
			entry = new MoveJournal.Entry(journal, next);
		}
		this.frozen = null;
	}

	/**
	 * Reads the journal. If somebody has removed it by accident, this method writes it
	 * again, or the containers of the move would stay stopped.
	 */
	private MoveJournal.@Nullable Entry read() {
		MoveJournal.Entry entry = MoveJournal.readAll(this.source).get(this.status.id());
		MoveJournal.Entry last = this.last;
		if (entry == null && last != null && !last.phase().cleansUp()) {
			last.journal().write(this.source, last.phase());
			return last;
		}
		return entry;
	}

	/**
	 * Rolls the move back. If no node knows the target, the move takes the cancel as the
	 * client's word that the target is off.
	 */
	void cancel(Caller caller) {
		if (waitsForUnknownTarget()) {
			this.isTargetAbandoned = true;
		}
		else {
			this.status.cancel(caller);
		}
	}

	/** Whether {@link #cancel} would work now. */
	boolean isCancellable() {
		return waitsForUnknownTarget() || this.status.mayCancel();
	}

	private boolean waitsForUnknownTarget() {
		return this.frozen != null && this.parts.hosts().nodes().find(this.target.name()) == null;
	}

	/** Does the work of one phase, and returns the next phase. */
	private MoveJournal.@Nullable Phase step(MoveJournal journal, MoveJournal.Phase phase, boolean isInterrupted) {
		return switch (phase) {
			case COPYING -> MoveJournal.Phase.UNDOING;
			case STOPPING -> MoveJournal.Phase.RETURNING;
			case STARTING -> start(journal, isInterrupted);
			case FINISHING -> {
				finish(journal);
				yield null;
			}
			case FAILED -> {
				if (!isTargetForgotten()) {
					new TargetCopy(this.target, journal).halt();
					SourceCopy.killOrphans(this.target, journal);
				}
				yield MoveJournal.Phase.REVIVING;
			}
			case RETURNING, REVIVING -> {
				SourceCopy copy = new SourceCopy(this.source, journal);
				if (this.mayBeStopping) {
					copy.retire();
					this.mayBeStopping = false;
				}
				copy.bringBack(isInterrupted ? copy.crash() : Retirement.Crash.NONE, this.status::warn);
				this.status.endDowntime();
				yield (phase == MoveJournal.Phase.RETURNING) ? MoveJournal.Phase.UNDOING : MoveJournal.Phase.RETIRING;
			}
			case UNDOING, RETIRING -> {
				rollBack(journal, phase);
				yield null;
			}
		};
	}

	private MoveJournal.Phase start(MoveJournal journal, boolean isInterrupted) {
		if (isTargetForgotten()) {
			this.status.fail("An administrator has given up " + journal.target());
			return MoveJournal.Phase.FAILED;
		}
		if (this.status.isCancelled()) {
			// the target failed after the cancel
			return MoveJournal.Phase.FAILED;
		}
		TargetCopy copy = new TargetCopy(this.target, journal);
		if (isInterrupted && copy.recover()) {
			// a rollback would lose what clients have written meanwhile
			SourceCopy.startAnyway(this.target, journal, this.status::warn);
			this.status.endDowntime();
		}
		else if (!startUnlessCancelled(copy, journal)) {
			return MoveJournal.Phase.FAILED;
		}
		copy.missing()
			.forEach((name) -> this.status.warn("Somebody has removed " + name + " on " + journal.target()
					+ " during the move: look into the old volumes before you clean them up."));
		copy.removeHelpers();
		copy.findStopped().forEach(this.status::warnOfLoss);
		return MoveJournal.Phase.FINISHING;
	}

	/**
	 * Starts the new copy, and returns whether it runs. Its health checks can take long,
	 * so a cancel ends the wait as a failed check does.
	 */
	private boolean startUnlessCancelled(TargetCopy copy, MoveJournal journal) {
		this.status.allowCancel();
		try {
			copy.start(this.status::endDowntime);
			this.arrivals.forEach(this::awaitRequests);
			this.status.refuseCancel();
			return true;
		}
		catch (DaemonError ex) {
			this.status.fail("On " + journal.target() + ", " + ex.getMessage());
			return false;
		}
		catch (EngineException ex) {
			if (!this.status.isCancelled()) {
				throw ex;
			}
			return false;
		}
		finally {
			this.status.refuseCancelQuietly();
		}
	}

	/** Only a move without data rolls back for this, so that nothing written is lost. */
	private void awaitRequests(String name, SiteRoutes.Arrival arrival) {
		try {
			arrival.await(List.of(name), this.target.client());
		}
		catch (DaemonError ex) {
			String reason = name + " gets no requests, because " + ex.getMessage();
			if (this.startsFirst) {
				throw new DaemonError(ex.status(), reason);
			}
			this.status.warnOfLoss(reason + ".");
		}
	}

	/** Administrators unregister a lost node to say that its host is off. */
	private boolean isTargetForgotten() {
		Nodes nodes = this.parts.hosts().nodes();
		if (this.isTargetAbandoned || nodes.isForgotten(this.target.name())) {
			return true;
		}
		if (nodes.find(this.target.name()) == null) {
			throw new EngineException(ErrorCode.NODE_LOST, this.target.name(), "No node knows " + this.target.name()
					+ ", where the new copy may run. If that host is off for good, cancel the move");
		}
		return false;
	}

	private void finish(MoveJournal journal) {
		List<String> sources = Stream
			.concat(journal.volumes().stream(), journal.folders().stream().map(MovedFolder::path))
			.toList();
		this.parts.listeners().forEach((one) -> one.moved(this.source.name(), this.target.name(), sources));
		String project = journal.subject().project();
		if (!project.isEmpty()) {
			this.parts.claims().moved(project, this.target.name(), journal.context());
			if (!this.parts.projects().moved(project, this.source.name(), this.target.name())) {
				this.status.warn(this.target.name()
						+ " has a later deploy of this project, and keeps its files, its history and its jobs: deploy the version that you want");
			}
		}
		SourceCopy copy = new SourceCopy(this.source, journal);
		copy.stopRunning(this.parts.lifecycle().traffic());
		copy.remove(this.status::warn);
		this.status.kept(new HostVolumes(this.source, journal.id()).retired(journal.volumes()));
	}

	private void rollBack(MoveJournal journal, MoveJournal.Phase phase) {
		HelperContainer.removeAll(this.source, journal.id());
		if (this.parts.hosts().nodes().find(this.target.name()) == null) {
			throw new EngineException(ErrorCode.NODE_LOST, this.target.name(), journal.target()
					+ " can have a part of the copy. If it never returns, remove the container " + journal.name(phase));
		}
		if (!journal.subject().project().isEmpty()) {
			this.parts.claims().moved(journal.subject().project(), this.source.name(), journal.context());
		}
		TargetCopy copy = new TargetCopy(this.target, journal);
		copy.remove(phase == MoveJournal.Phase.RETIRING);
		this.target.client().pause(LATE);
		copy.remove(phase == MoveJournal.Phase.RETIRING);
		this.status.kept(new HostVolumes(this.target, journal.id()).retired(journal.volumes()));
	}

	/**
	 * The collaborators that all moves share.
	 *
	 * @param claims tells all nodes where a project is now
	 * @param projects keeps the stored files and the history
	 */
	record Parts(DataHosts hosts, ImageCopier images, NetworkSupply networks, PlaceClaims claims, Projects projects,
			Lifecycle lifecycle, List<MoveListener> listeners) {
	}

}
