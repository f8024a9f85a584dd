package com.deblox.dockermod.core.events;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.lab.FollowedEvents;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;

import static com.deblox.dockermod.lab.LabTests.atOnce;
import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;

/**
 * A subscriber to the cluster's events at each node.
 */
final class Subscribers {

	private final Map<LabNode, FollowedEvents> followed = new LinkedHashMap<>();

	void subscribe(String... headers) {
		lab.nodes().forEach((node) -> this.followed.put(node, FollowedEvents.follow(node, headers)));
	}

	/** Ignores the events of earlier changes. */
	void subscribeFromNow() {
		subscribe();
		atOnce(Lab.NODES.size(), (i) -> {
			LabDaemon engine = lab.engines().get(i);
			engine.remove(engine.create("mark"));
			return engine;
		});
		for (FollowedEvents client : all()) {
			for (String node : Lab.NODES) {
				await(10).until(() -> client.words(node).contains("container-removed mark"));
			}
			client.events().clear();
		}
	}

	FollowedEvents at(LabNode node) {
		return Objects.requireNonNull(this.followed.get(node));
	}

	List<FollowedEvents> all() {
		return List.copyOf(this.followed.values());
	}

	void leave() {
		all().forEach(FollowedEvents::close);
	}

	/** Events can be lost while the nodes find each other again. */
	static void createUntilSeen(String host, String name, FollowedEvents client) {
		AtomicInteger created = new AtomicInteger();
		await(60).pollInterval(Duration.ofMillis(500)).until(() -> {
			lab.engine(host).create(name + created.incrementAndGet());
			return client.words(host).stream().anyMatch((word) -> word.contains("container-created " + name));
		});
	}

}
