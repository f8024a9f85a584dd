package com.deblox.dockermod.core.events;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * The events of the whole cluster, and this node's subscribers to them. Thread-safe.
 */
public final class ClusterEvents implements MeterBinder {

	static final int MAX_SUBSCRIBERS = 2000;

	private static final Duration[] LAG_STEPS = { Duration.ofMillis(10), Duration.ofMillis(50), Duration.ofMillis(100),
			Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(5) };

	private final PermitPool permits;

	private final String process;

	private final ReplayBuffer replayBuffer;

	private final Set<Subscriber> subscribers = new LinkedHashSet<>();

	private final ReentrantLock lock = new ReentrantLock();

	private volatile @Nullable Timer lag;

	/**
	 * Creates the event stream of this node's process.
	 * @param process identifies this process of the node
	 * @param replayBuffer keeps the newest events; only this class uses it
	 */
	ClusterEvents(NodeName self, String process, ReplayBuffer replayBuffer) {
		this.permits = new PermitPool(self, self + " has too many subscribers to the cluster's events", MAX_SUBSCRIBERS,
				200);
		this.process = process;
		this.replayBuffer = replayBuffer;
	}

	/**
	 * Subscribes to events. A subscriber gets each event once, and those of one node in
	 * their order. If events may be missing, the next event of that node says so.
	 * @param filter selects the events
	 * @param lastEventId the {@linkplain ClusterEvent#position() position} or the id of
	 * the last event that the client has, from any node. The subscriber first gets the
	 * later events that this node still has, on the calling thread. {@code null} selects
	 * only new events
	 * @param listener gets the events on their own thread. It must not block, and must
	 * limit its queue. After an exception it gets no more events
	 * @return ends the subscription when it is closed
	 * @throws EngineException {@code BUSY} if there are too many subscribers
	 */
	public Subscription subscribe(EventFilter filter, @Nullable String lastEventId, Consumer<ClusterEvent> listener) {
		PermitPool.Permit permit = this.permits.acquire(filter.caller());
		Subscriber subscriber = new Subscriber(filter, listener);
		this.lock.lock();
		try {
			if (lastEventId == null || replay(subscriber, ReplayBuffer.Position.parse(lastEventId))) {
				this.subscribers.add(subscriber);
			}
		}
		catch (RuntimeException ex) {
			permit.close();
			throw ex;
		}
		finally {
			this.lock.unlock();
		}
		return () -> {
			unsubscribe(subscriber);
			permit.close();
		};
	}

	private boolean replay(Subscriber subscriber, ReplayBuffer.Position last) {
		ReplayBuffer.Replay replay = this.replayBuffer.after(last, this.process);
		if (replay.missed()) {
			subscriber.markGap();
		}
		return replay.events().stream().allMatch(subscriber::send);
	}

	private void unsubscribe(Subscriber subscriber) {
		this.lock.lock();
		try {
			this.subscribers.remove(subscriber);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Sends an event to all subscribers.
	 * @param missed whether events of that node may be missing before this one
	 * @param now the cluster's time in milliseconds
	 */
	void send(String id, NodeName node, EventData data, boolean missed, long now) {
		String position = new ReplayBuffer.Position(id, this.process, now).toString();
		ClusterEvent event = new ClusterEvent(id, node, data, missed, position);
		this.lock.lock();
		try {
			this.replayBuffer.add(event, now);
			for (Subscriber subscriber : List.copyOf(this.subscribers)) {
				if (!subscriber.send(event)) {
					this.subscribers.remove(subscriber);
				}
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	public int subscribers() {
		this.lock.lock();
		try {
			return this.subscribers.size();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** The lag is negative if the clock of the event's host is ahead of this one's. */
	void recordLag(Duration lag) {
		Timer timer = this.lag;
		if (timer != null) {
			timer.record(lag.isNegative() ? Duration.ZERO : lag);
		}
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("dockermod.event.followers", this, ClusterEvents::subscribers)
			.description("Clients that follow the cluster's events at this node, over HTTP or the message bus")
			.register(registry);
		Gauge.builder("dockermod.event.followers.limit", () -> MAX_SUBSCRIBERS)
			.description("The limit of clients that follow the cluster's events at this node")
			.register(registry);
		this.lag = Timer.builder("dockermod.event.lag")
			.description("The time from an event, by its daemon's clock, until this node has sent it to all clients")
			.serviceLevelObjectives(LAG_STEPS)
			.register(registry);
	}

}
