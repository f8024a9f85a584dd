package com.deblox.dockermod.core.events;

import com.deblox.dockermod.lab.FollowedEvents;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.LabTests.node3;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster's events continue in both directions after a network split. This check
 * comes last in an outage, because it expects no other events of node3 before the split.
 */
public final class EventsOfCutHost implements OutageCheck {

	private final Subscribers subscribers = new Subscribers();

	@Override
	public void before() {
		this.subscribers.subscribeFromNow();
	}

	@Override
	public void during() {
		await(60)
			.untilAsserted(() -> assertThat(this.subscribers.at(node1).words("node3")).containsExactly("node-lost"));
		lab.engine("node1").create("on-one-side");
	}

	@Override
	public void after() {
		await(90).untilAsserted(() -> assertThat(this.subscribers.at(node1).words("node3")).contains("?node-back"));
		Subscribers.createUntilSeen("node3", "from-there", this.subscribers.at(node1));
		try (FollowedEvents there = FollowedEvents.follow(node3)) {
			Subscribers.createUntilSeen("node1", "from-here", there);
		}
	}

	@Override
	public void clean() {
		this.subscribers.leave();
	}

}
