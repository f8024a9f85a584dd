package com.deblox.dockermod.core.events;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.SendThrottle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers the events of this node's daemon, and sends them to all nodes on its own
 * thread, in batches during a burst. Callers never wait. If the queue is full, an event
 * is lost, and the next one says so.
 */
final class EventPublisher implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EventPublisher.class);

	private static final int QUEUE = 4096;

	private static final int BATCH = 100;

	private final NodeName self;

	private final long epoch;

	private final BooleanSupplier mayServe;

	private final UnaryOperator<EventData> complete;

	private final Consumer<EventMessage> local;

	private final Consumer<List<EventMessage>> topic;

	private final SendThrottle throttle;

	/** The events that the other nodes do not have yet. */
	private final List<EventMessage> batch = new ArrayList<>();

	private final BlockingQueue<Entry> queue = new ArrayBlockingQueue<>(QUEUE);

	/** Whether events are missing before the next one in the queue. */
	private final AtomicBoolean gap = new AtomicBoolean();

	private final Thread thread = Thread.ofPlatform().name("publish-events").daemon().unstarted(this::run);

	private long number;

	/** Whether events are missing before the next message. */
	private boolean gapBefore;

	/**
	 * Creates the publisher; {@link #start()} starts its thread.
	 * @param mayServe whether no other node has this node's name or daemon
	 * @param complete adds to an event what the daemon did not send, and may block
	 * @param local gets each message first, and must not block
	 * @param topic sends messages to all nodes, and may block
	 */
	EventPublisher(NodeName self, long epoch, BooleanSupplier mayServe, UnaryOperator<EventData> complete,
			Consumer<EventMessage> local, Consumer<List<EventMessage>> topic, SendThrottle throttle) {
		this.self = self;
		this.epoch = epoch;
		this.mayServe = mayServe;
		this.complete = complete;
		this.local = local;
		this.topic = topic;
		this.throttle = throttle;
	}

	void start() {
		this.thread.start();
	}

	/** Events are missing before the next one. */
	void markGap() {
		this.gap.set(true);
	}

	void publish(EventData data) {
		if (!this.queue.offer(new Entry(data, this.gap.getAndSet(false)))) {
			markGap();
		}
	}

	private void run() {
		try {
			while (!Thread.currentThread().isInterrupted()) {
				Entry next = this.batch.isEmpty() ? this.queue.take()
						: this.queue.poll(this.throttle.nanosLeft(), TimeUnit.NANOSECONDS);
				if (next != null) {
					tryToPublish(next);
				}
				if (this.batch.size() == BATCH || (!this.batch.isEmpty() && this.throttle.nanosLeft() == 0)) {
					sendBatch();
				}
			}
		}
		catch (InterruptedException ex) {
			// this node is stopping
		}
		if (!this.batch.isEmpty()) {
			sendBatch();
		}
	}

	private void tryToPublish(Entry next) {
		try {
			publish(next);
		}
		catch (RuntimeException ex) {
			this.gapBefore = true;
			logger.warn("This node could not publish an event", ex);
		}
	}

	private void publish(Entry next) {
		this.gapBefore |= next.gap();
		if (!this.mayServe.getAsBoolean()) {
			this.gapBefore = true;
			return;
		}
		EventData data = this.complete.apply(next.data());
		this.number++;
		EventMessage message = new EventMessage(this.self, this.epoch, this.number, this.gapBefore, data);
		this.gapBefore = false;
		this.local.accept(message);
		this.batch.add(message);
		this.throttle.changed();
	}

	private void sendBatch() {
		List<EventMessage> messages = List.copyOf(this.batch);
		this.batch.clear();
		this.throttle.sent();
		try {
			this.topic.accept(messages);
		}
		catch (RuntimeException ex) {
			// the other nodes see the gap by the next number
			logger.debug("{} events did not reach the other nodes: {}", messages.size(), ex.toString());
		}
	}

	@Override
	public void close() {
		this.thread.interrupt();
	}

	private record Entry(EventData data, boolean gap) {
	}

}
