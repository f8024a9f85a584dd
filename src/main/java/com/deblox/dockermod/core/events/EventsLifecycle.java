package com.deblox.dockermod.core.events;

import java.time.Clock;
import java.util.List;
import java.util.function.LongSupplier;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ContainerOwners;
import com.deblox.dockermod.base.tasks.BatchDelay;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.membership.SendThrottle;
import com.hazelcast.config.Config;
import com.hazelcast.config.TopicConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;

import org.springframework.context.SmartLifecycle;

/**
 * Connects this node's publisher and subscribers with the topic on which all nodes send
 * their events, and starts and stops them. Hazelcast keeps the order of one node's
 * messages, and may lose some.
 */
final class EventsLifecycle implements SmartLifecycle, RelocationListener {

	private static final String TOPIC = "events";

	/** This node must receive the other nodes' events before it watches its daemon. */
	private static final int PHASE = -1;

	private final NodeName self;

	private final long epoch;

	/** Carries an {@link EventMessage} or an {@link EventBatch}. */
	private final ITopic<Object> topic;

	private final ClusterEvents events;

	private final EventLoop loop;

	private final EventPublisher publisher;

	private volatile boolean running;

	EventsLifecycle(Nodes nodes, IdentityGuard identity, HazelcastInstance hazelcast, Clock clock,
			ContainerOwners owners) {
		this.self = nodes.self();
		this.epoch = clock.millis();
		String process = this.self + "-" + this.epoch;
		LongSupplier clusterTime = hazelcast.getCluster()::getClusterTime;
		this.topic = hazelcast.getTopic(TOPIC);
		this.events = new ClusterEvents(this.self, process, new ReplayBuffer(clusterTime.getAsLong()));
		this.loop = new EventLoop(nodes, this.events, clock, clusterTime, process);
		this.publisher = new EventPublisher(this.self, this.epoch, identity::verify, new EventOwners(owners)::addTo,
				this.loop::receive, this::send, new SendThrottle(() -> hazelcast.getCluster().getMembers().size() - 1,
						new BatchDelay(System::nanoTime)));
	}

	static void configure(Config config) {
		config.addTopicConfig(new TopicConfig(TOPIC).setStatisticsEnabled(false));
		config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new EventMessage.Serializer())
			.addSerializer(new EventBatch.Serializer());
	}

	private void send(List<EventMessage> messages) {
		if (messages.size() > 1) {
			this.topic.publish(new EventBatch(messages));
		}
		else {
			messages.forEach(this.topic::publish);
		}
	}

	private void receive(EventMessage message) {
		// the publisher hands this process's own messages to the loop directly
		if (message.epoch() != this.epoch || !message.node().equals(this.self)) {
			this.loop.receive(message);
		}
	}

	@Override
	public void relocated(RelocatedContainer container) {
		this.loop.receive(container);
	}

	ClusterEvents events() {
		return this.events;
	}

	EventPublisher publisher() {
		return this.publisher;
	}

	@Override
	public void start() {
		this.loop.start();
		this.topic.addMessageListener((message) -> {
			switch (message.getMessageObject()) {
				case EventMessage single -> receive(single);
				case EventBatch batch -> batch.messages().forEach(this::receive);
				default -> {
					// a newer node sends such a message only if all nodes know it
				}
			}
		});
		this.publisher.start();
		this.running = true;
	}

	@Override
	public void stop() {
		this.publisher.close();
		this.loop.close();
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
