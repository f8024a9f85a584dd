package com.deblox.dockermod.core.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import com.deblox.dockermod.base.tasks.BatchDelay;
import com.deblox.dockermod.cluster.membership.SendThrottle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.core.events.Events.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

class EventPublisherTests {

	private final List<EventMessage> received = new CopyOnWriteArrayList<>();

	private final AtomicBoolean mayServe = new AtomicBoolean(true);

	private final AtomicInteger checks = new AtomicInteger();

	private EventPublisher publisher = publisher((message) -> {
	});

	@AfterEach
	void stop() {
		this.publisher.close();
	}

	@Test
	void publishNumbersEventsInOrder() {
		this.publisher.start();
		publish("x", "y", "z");
		await().until(() -> this.received.size() == 3);
		assertThat(this.received).extracting(EventMessage::id).containsExactly("a-7-1", "a-7-2", "a-7-3");
		assertThat(this.received).extracting(EventPublisherTests::name).containsExactly("x", "y", "z");
		assertThat(this.received).noneMatch(EventMessage::missed);
	}

	@Test
	void publishWhenEventsComeInABurstSendsBatchesInOrder() {
		List<List<EventMessage>> batches = new CopyOnWriteArrayList<>();
		this.publisher = new EventPublisher(A, 7, () -> true, UnaryOperator.identity(), (message) -> {
		}, batches::add, new SendThrottle(() -> 100, new BatchDelay(System::nanoTime)));
		for (int i = 0; i < 1000; i++) {
			publish("n" + i);
		}
		this.publisher.start();
		await().untilAsserted(() -> assertThat(batches.stream().flatMap(List::stream).map(EventMessage::number))
			.containsExactlyElementsOf(LongStream.rangeClosed(1, 1000).boxed().toList()));
		assertThat(batches).hasSizeLessThan(100).allMatch((batch) -> batch.size() <= 100);
	}

	@Test
	void publishWhenQueueIsFullDropsEventsAndReportsGap() throws InterruptedException {
		CountDownLatch blocked = new CountDownLatch(1);
		CountDownLatch goOn = new CountDownLatch(1);
		this.publisher = publisher((message) -> {
			blocked.countDown();
			try {
				goOn.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
		this.publisher.start();
		publish("first");
		blocked.await();
		int room = 4096;
		for (int i = 0; i < room + 10; i++) {
			publish("n" + i);
		}
		goOn.countDown();
		await().until(() -> this.received.size() == 1 + room);
		publish("after", "later");
		await().until(() -> this.received.size() == 3 + room);
		assertThat(this.received).filteredOn(EventMessage::missed)
			.extracting(EventPublisherTests::name)
			.containsExactly("after");
	}

	@Test
	void publishWhenNodeMustNotServeReportsGapLater() {
		this.publisher.start();
		this.mayServe.set(false);
		publish("not its own");
		await().until(() -> this.checks.get() == 1);
		this.mayServe.set(true);
		publish("its own");
		await().until(() -> !this.received.isEmpty());
		assertThat(this.received).extracting(EventPublisherTests::name, EventMessage::missed)
			.containsExactly(tuple("its own", true));
	}

	@Test
	void publishWhenTopicFailsLeavesGapInNumbers() {
		List<EventMessage> others = new CopyOnWriteArrayList<>();
		this.publisher = publisher((message) -> {
			if (message.number() == 2) {
				throw new IllegalStateException("the cluster is not there");
			}
			others.add(message);
		});
		this.publisher.start();
		publish("x", "y", "z");
		await().until(() -> others.size() == 2);
		assertThat(others).extracting(EventMessage::number).containsExactly(1L, 3L);
		assertThat(this.received).as("this node gets all").hasSize(3);
	}

	@Test
	void publishWhenCheckFailsReportsGapLater() {
		this.publisher = new EventPublisher(A, 7, () -> {
			if (this.checks.incrementAndGet() == 1) {
				throw new IllegalStateException("the check fails");
			}
			return true;
		}, UnaryOperator.identity(), this.received::add, (messages) -> {
		}, new SendThrottle(() -> 0, new BatchDelay(System::nanoTime)));
		this.publisher.start();
		publish("x", "y", "z");
		await().until(() -> this.received.size() == 2);
		assertThat(this.received).extracting(EventPublisherTests::name, EventMessage::missed)
			.containsExactly(tuple("y", true), tuple("z", false));
	}

	private EventPublisher publisher(Consumer<EventMessage> others) {
		return new EventPublisher(A, 7, () -> {
			boolean may = this.mayServe.get();
			this.checks.incrementAndGet();
			return may;
		}, UnaryOperator.identity(), this.received::add, (messages) -> messages.forEach(others),
				new SendThrottle(() -> 0, new BatchDelay(System::nanoTime)));
	}

	private void publish(String... names) {
		for (String name : names) {
			this.publisher.publish(Events.started(name));
		}
	}

	private static String name(EventMessage message) {
		return (message.data() != null) ? String.valueOf(message.data().name()) : "";
	}

}
