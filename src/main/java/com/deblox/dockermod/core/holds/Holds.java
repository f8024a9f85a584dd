package com.deblox.dockermod.core.holds;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;

/**
 * Gives holds to changes. A node writes its hold first, and reads those of the others
 * afterwards, so at least one of two nodes sees the other, and steps back. Thread-safe.
 */
public final class Holds {

	/** The updates of different containers of a project wait for each other. */
	private static final Duration BETWEEN_UPDATES = Duration.ofMinutes(30);

	/** A deploy waits this long for an attempt to end the deploy that it replaces. */
	private static final Duration FOR_RECOVERY = Duration.ofMinutes(1);

	private static final int LONGEST_PAUSE_MILLIS = 200;

	private final HoldStore store;

	private final Nodes nodes;

	private volatile Predicate<HoldRecord> isSettled = (hold) -> false;

	Holds(HoldStore store, Nodes nodes) {
		this.store = store;
		this.nodes = nodes;
	}

	/**
	 * Sets what knows that others have ended the change of a lost node, which cannot free
	 * its hold.
	 */
	public void ignoreSettled(Predicate<HoldRecord> isSettled) {
		this.isSettled = isSettled;
	}

	/**
	 * Takes the hold for a change.
	 * @throws EngineException with the change that is in its way
	 */
	public Hold take(ProjectChange change) {
		return acquire(change, HoldRecord.State.FREE, (other) -> patience(other, change));
	}

	/**
	 * Takes a hold when it is free, after those who have waited for longer.
	 * @param whileWaiting gets the reason several times a second, and may throw
	 */
	public Hold await(ProjectChange change, Duration patience, Consumer<String> whileWaiting) {
		return acquire(change, HoldRecord.State.WAITING, (other) -> {
			whileWaiting.accept(other.describe(change));
			return patience;
		});
	}

	/** Refuses as {@link #take} would, and takes nothing. */
	public void checkFree(ProjectChange change) {
		refuseIfAny(change, (other) -> blocks(other, change) && patience(other, change).isZero());
	}

	/** Refuses a change that takes no hold, while one of a kind has its things. */
	public void checkFreeOf(ProjectChange.Kind kind, ProjectChange change) {
		refuseIfAny(change, (other) -> other.change().kind() == kind && blocks(other, change));
	}

	private void refuseIfAny(ProjectChange change, Predicate<HoldRecord> isInTheWay) {
		if (this.store.all().anyMatch(isInTheWay)) {
			// a node that has just returned may not know of its end yet
			this.store.share();
			this.store.all().filter(isInTheWay).findFirst().ifPresent((other) -> {
				throw refusal(other, change);
			});
		}
	}

	/** Whether a change of a project runs, or has yet to be settled. */
	public boolean isChanging(String owner, String project) {
		return changesOf(owner, project).findAny().isPresent();
	}

	/** As {@link #isChanging(String, String)}, for anything that a change can hold. */
	public boolean isChanging(HoldScope scope) {
		return changesOf(scope).findAny().isPresent();
	}

	/** Whether a change of any owner holds a container, or a project of its name. */
	public boolean isChanging(NodeName host, ContainerView container) {
		return isChanging(HoldScope.container("", container.name(), host)) || isProjectChanging(container);
	}

	/** Whether a change of any owner holds a volume, or a project of its name. */
	public boolean isChanging(NodeName host, VolumeDetails volume) {
		return isChanging(HoldScope.volume("", volume.name(), host)) || isProjectChanging(volume);
	}

	private boolean isProjectChanging(DockerObject member) {
		String project = ContainerEntry.indexed(member.label(Labels.PROJECT));
		return changes().flatMap((hold) -> hold.change().scopes().stream())
			.anyMatch((scope) -> scope.type() == HoldScope.Type.PROJECT && scope.name().equals(project));
	}

	public boolean isRestoring(String owner, String project) {
		return changesOf(owner, project).anyMatch((hold) -> hold.change().kind() == ProjectChange.Kind.RESTORE);
	}

	private Stream<HoldRecord> changesOf(String owner, String project) {
		return changesOf(HoldScope.project(owner, project, HoldScope.ANYWHERE));
	}

	private Stream<HoldRecord> changesOf(HoldScope scope) {
		return changes().filter((hold) -> hold.change().scopes().stream().anyMatch(scope::overlaps));
	}

	private Stream<HoldRecord> changes() {
		return this.store.all().filter((hold) -> hold.state() != HoldRecord.State.FREE && stateOf(hold).isPresent());
	}

	/** Returns the changes that their nodes have tried to end, in vain so far. */
	public List<HoldRecord> troubled() {
		return this.store.all().filter((one) -> !one.trouble().isEmpty() && stateOf(one).isPresent()).toList();
	}

	private Hold acquire(ProjectChange change, HoldRecord.State idle, Function<HoldRecord, Duration> patience) {
		Hold hold = this.store.open(change);
		long began = System.nanoTime();
		try {
			if (!obstacles(hold, idle).isEmpty()) {
				// the news of its end may be on its way
				this.store.share();
			}
			while (true) {
				List<HoldRecord> others = obstacles(hold, idle);
				if (others.isEmpty()) {
					hold.enter(HoldRecord.State.RUNNING, "");
					this.store.share();
					if (obstacles(hold, HoldRecord.State.FREE).isEmpty()) {
						return hold;
					}
				}
				for (HoldRecord other : others) {
					if (System.nanoTime() - began >= patience.apply(other).toNanos()) {
						throw refusal(other, change);
					}
				}
				hold.enter(idle, "");
				Thread.sleep(ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS));
			}
		}
		catch (InterruptedException ex) {
			hold.close();
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
		catch (RuntimeException ex) {
			hold.close();
			throw ex;
		}
	}

	/** Reads each record once, because one that waits can begin to run at any moment. */
	private List<HoldRecord> obstacles(Hold hold, HoldRecord.State idle) {
		return this.store.all()
			.filter((other) -> !this.store.isOwn(other) || other.slot() != hold.slot())
			.filter((other) -> blocks(other, hold.change()) || (other.state() == idle && other.since() < hold.since()
					&& isPresent(other) && other.change().overlaps(hold.change())))
			.toList();
	}

	private boolean blocks(HoldRecord other, ProjectChange change) {
		return stateOf(other).filter((host) -> other.blocks(change, host)).isPresent();
	}

	private Duration patience(HoldRecord other, ProjectChange change) {
		if (!isPresent(other)) {
			return Duration.ZERO;
		}
		if (other.state() == HoldRecord.State.RECOVERING && other.yieldsTo(change, NodeState.UP)) {
			return FOR_RECOVERY;
		}
		boolean areUpdates = change.kind() == ProjectChange.Kind.UPDATE && other.change().kind() == change.kind();
		return (areUpdates && change.reservation() && other.state() == HoldRecord.State.RUNNING
				&& change.sharedWith(other.change()).allMatch((scope) -> scope.type() == HoldScope.Type.PROJECT))
						? BETWEEN_UPDATES : Duration.ZERO;
	}

	private EngineException refusal(HoldRecord other, ProjectChange change) {
		String remedy = other.trouble().isEmpty() ? ": wait for its end" : ": 'dockermod problems' says what it needs";
		return new EngineException(ErrorCode.CONFLICT, null,
				other.describe(change) + (isPresent(other) ? remedy
						: ", and " + other.node()
								+ " is lost: bring it back, or give it up with 'dockermod nodes unregister "
								+ other.node() + "'"));
	}

	boolean isPresent(HoldRecord hold) {
		return stateOf(hold).orElse(NodeState.LOST) != NodeState.LOST;
	}

	/**
	 * Returns nothing for a node that the cluster has forgotten, whose holds are void,
	 * and for a settled hold.
	 */
	private Optional<NodeState> stateOf(HoldRecord hold) {
		Optional<NodeState> known = Optional.ofNullable(this.nodes.find(new NodeName(hold.node())))
			.map(Node::state)
			.filter((state) -> state != NodeState.LOST || !this.isSettled.test(hold));
		return this.store.isOwn(hold) ? Optional.of(NodeState.UP) : known;
	}

}
