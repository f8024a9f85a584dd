package com.deblox.dockermod.core.holds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ends the interrupted changes of this node, and tries again until each has ended. It
 * reads the journals when the daemon comes up, and as long as a hold is abandoned.
 */
final class ChangeRecovery implements DaemonListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ChangeRecovery.class);

	private static final Duration TICK = Duration.ofSeconds(2);

	/** The pause between two attempts grows by a tick each time, up to this many. */
	private static final int MOST_TICKS = 30;

	private final HoldStore store;

	private final Holds holds;

	private final Nodes nodes;

	private final List<Journals> features;

	private final ExecutorService threads;

	private final BackgroundTask task = BackgroundTask.of("change-recovery", this::tick).every(TICK);

	/** Whether the daemon may have a journal without a hold. */
	private final AtomicBoolean isUnread = new AtomicBoolean();

	private final AtomicBoolean hasNews = new AtomicBoolean();

	private volatile boolean isEngineUp;

	private List<NodeName> up = List.of();

	private int attempts;

	private int ticksLeft;

	ChangeRecovery(HoldStore store, Holds holds, Nodes nodes, List<Journals> features, ExecutorService threads) {
		this.store = store;
		this.holds = holds;
		this.nodes = nodes;
		this.features = features;
		this.threads = threads;
	}

	void start() {
		this.store.onEnd(this::wake);
		this.task.start();
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.isEngineUp = true;
		this.isUnread.set(true);
		wake();
	}

	@Override
	public void engineDown(String reason) {
		this.isEngineUp = false;
	}

	private void wake() {
		this.hasNews.set(true);
		this.task.wake();
	}

	void tick() {
		if (this.store.isUnshared()) {
			this.store.share();
		}
		for (HoldRecord hold : this.store.abandoned()) {
			if (hold.change().reservation()) {
				this.store.mark(hold, HoldRecord.State.FREE);
			}
			else if (hold.state() != HoldRecord.State.INTERRUPTED) {
				this.store.mark(hold, HoldRecord.State.INTERRUPTED);
			}
		}
		if (this.isEngineUp && (this.isUnread.get() || !this.store.abandoned().isEmpty()
				|| this.features.stream().anyMatch(Journals::hasAny)) && isDue()) {
			boolean readsAll = this.isUnread.getAndSet(false);
			this.features.forEach((journals) -> recover(journals, readsAll));
		}
	}

	/** A host that returns may be what a change has waited for. */
	private boolean isDue() {
		List<NodeName> now = this.nodes.up();
		if (this.hasNews.getAndSet(false) || !now.equals(this.up)) {
			this.up = now;
			this.attempts = 0;
		}
		else if (--this.ticksLeft > 0) {
			return false;
		}
		this.ticksLeft = Math.min(++this.attempts, MOST_TICKS);
		return true;
	}

	private void recover(Journals journals, boolean isUnread) {
		// list the holds first, because a later one can have a journal that the read
		// misses
		List<HoldRecord> left = new ArrayList<>(this.store.abandoned());
		left.removeIf((hold) -> !journals.covers(hold.change().kind()));
		if (left.isEmpty() && !isUnread && !journals.hasAny()) {
			return;
		}
		try {
			for (Journals.Unfinished one : journals.read()) {
				Optional<HoldRecord> own = left.stream()
					.filter((hold) -> hold.change().overlaps(one.change()))
					.max(Comparator.comparing((hold) -> hold.change().id().equals(one.change().id())));
				own.ifPresent(left::remove);
				if (!isBusy(one.change(), -1) && own.filter(this::isAboutToBeReplaced).isEmpty()) {
					resume(one,
							own.map((hold) -> this.store.reopen(hold, one.change()))
								.orElseGet(() -> this.store.open(one.change())),
							own.map(HoldRecord::trouble).orElse(""));
				}
				else if (isUnread) {
					this.isUnread.set(true);
				}
			}
			left.forEach((hold) -> this.store.mark(hold, HoldRecord.State.FREE));
		}
		catch (EngineException | DaemonError ex) {
			logger.debug("This node cannot read its journals yet: {}", ex.getMessage());
			this.isUnread.set(true);
		}
	}

	/**
	 * Whether something works on the containers of a journal. Different journals of this
	 * node do not wait for each other, or one that always fails could starve the rest.
	 */
	private boolean isBusy(ProjectChange change, int ownSlot) {
		return this.store.all()
			.filter((other) -> !other.change().reservation() && other.change().overlaps(change)
					&& this.holds.isPresent(other) && !(this.store.isOwn(other) && other.slot() == ownSlot))
			.anyMatch((other) -> other.state() == HoldRecord.State.RUNNING
					|| (other.state() == HoldRecord.State.RECOVERING
							&& (!this.store.isOwn(other) || other.change().id().equals(change.id()))));
	}

	/**
	 * A further attempt can take minutes, and must not hold up the deploy that is the way
	 * out.
	 */
	private boolean isAboutToBeReplaced(HoldRecord hold) {
		return !hold.trouble().isEmpty() && this.store.all()
			.anyMatch((other) -> other.change().reservation() && other.state() == HoldRecord.State.RUNNING
					&& this.holds.isPresent(other) && other.change().overlaps(hold.change())
					&& hold.yieldsTo(other.change(), NodeState.UP));
	}

	private void resume(Journals.Unfinished one, Hold hold, String before) {
		hold.enter(HoldRecord.State.RECOVERING, before);
		this.threads.execute(() -> {
			String trouble = before;
			try {
				// a deploy on another node may have taken over at the same moment
				this.store.share();
				if (!isBusy(one.change(), hold.slot())) {
					one.end().accept(hold);
					hold.close();
				}
			}
			catch (RuntimeException ex) {
				trouble = Objects.toString(ex.getMessage(), ex.toString());
				logger.atLevel(trouble.equals(before) ? Level.DEBUG : Level.WARN)
					.setCause((ex instanceof EngineException || ex instanceof DaemonError) ? null : ex)
					.log("An interrupted {} cannot end yet, and this node tries it again: {}",
							one.change().kind().noun(), DockerFormat.oneLine(trouble));
			}
			finally {
				hold.interrupt(trouble);
			}
		});
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		this.threads.shutdownNow();
	}

}
