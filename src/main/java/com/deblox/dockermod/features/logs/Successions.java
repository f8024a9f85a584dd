package com.deblox.dockermod.features.logs;

import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;

/**
 * Tells the readers of logs about the containers that take the places of others.
 * Thread-safe.
 */
final class Successions {

	private static final int MOST_WAITING = 1000;

	private final Set<Starts> subscribers = ConcurrentHashMap.newKeySet();

	private final Holds holds;

	Successions(ShardedMap<ContainerEntry> containers, Holds holds) {
		this.holds = holds;
		containers.addListener((key, before, now) -> {
			if (now != null && hasRun(now) && (before == null || !hasRun(before))) {
				this.subscribers.forEach((subscriber) -> subscriber.offer(now));
			}
		});
	}

	private static boolean hasRun(ContainerEntry container) {
		return !container.state().equals("created");
	}

	/**
	 * Collects the containers that start for the first time, until the caller closes the
	 * result.
	 */
	Starts subscribe(Predicate<ContainerEntry> isWanted) {
		Starts starts = new Starts(isWanted);
		this.subscribers.add(starts);
		return starts;
	}

	/**
	 * Whether a deploy, an update or a move may still start this container, or a
	 * replacement.
	 */
	boolean isChanging(ContainerEntry container) {
		String owner = ProjectName.ownerOfLabel(container.owner());
		return this.holds.isChanging(owner, container.labels().getOrDefault(Labels.PROJECT, ""))
				|| this.holds.isChanging(HoldScope.container(owner, container.name(), container.node()));
	}

	/** The new containers for one client. */
	final class Starts implements AutoCloseable {

		private final BlockingQueue<ContainerEntry> waiting = new LinkedBlockingQueue<>(MOST_WAITING);

		private final Predicate<ContainerEntry> isWanted;

		private Starts(Predicate<ContainerEntry> isWanted) {
			this.isWanted = isWanted;
		}

		/**
		 * Long before the queue is full, the client learns that it reads too many logs.
		 */
		private void offer(ContainerEntry container) {
			if (this.isWanted.test(container)) {
				this.waiting.offer(container);
			}
		}

		ContainerEntry next() throws InterruptedException {
			return this.waiting.take();
		}

		@Override
		public void close() {
			Successions.this.subscribers.remove(this);
		}

	}

}
