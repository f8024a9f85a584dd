package com.deblox.dockermod.core.events;

import java.util.List;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.LabTests.node2;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster's events report the loss and the return of a node, and the gap between
 * them. This check comes last in an outage, because it expects no other events of node3.
 */
public final class EventsOfKilledNode implements OutageCheck {

	private final Subscribers subscribers = new Subscribers();

	@Override
	public void before() {
		this.subscribers.subscribeFromNow();
	}

	@Override
	public void during() {
		for (LabNode node : List.of(node1, node2)) {
			await(10).untilAsserted(() -> assertThat(wordsAt(node)).containsExactly("node-lost"));
		}
		lab.engine("node3").create("unseen");
	}

	@Override
	public void after() {
		for (LabNode node : List.of(node1, node2)) {
			await(30).untilAsserted(() -> assertThat(wordsAt(node)).containsExactly("node-lost", "?node-back"));
		}
		Subscribers.createUntilSeen("node3", "later", this.subscribers.at(node1));
		Subscribers.createUntilSeen("node3", "last", this.subscribers.at(node2));
		for (LabNode node : List.of(node1, node2)) {
			assertThat(wordsAt(node)).startsWith("node-lost", "?node-back").doesNotContain("container-created unseen");
		}
	}

	@Override
	public void clean() {
		this.subscribers.leave();
	}

	private List<String> wordsAt(LabNode node) {
		return this.subscribers.at(node).words("node3");
	}

}
