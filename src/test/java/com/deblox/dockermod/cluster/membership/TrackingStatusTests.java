package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TrackingStatusTests {

	private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

	private static final Instant LAST = NOW.minusSeconds(3);

	private final TrackingStatus current = new TrackingStatus(Duration.ofSeconds(10), true, LAST);

	@Test
	void publishedWhenCurrentDoesNotChange() {
		assertThat(this.current.published(true))
			.isEqualTo(new TrackingStatus(Duration.ofSeconds(10), true, LAST.plusSeconds(10)).published(true));
	}

	@Test
	void trackedAsOfWhenNodeIsUpSubtractsTheGreatestAge() {
		assertThat(node(NodeState.UP, NOW, this.current.published(true)).isTracked()).isTrue();
		assertThat(node(NodeState.UP, NOW, this.current.published(true)).trackedAsOf(NOW))
			.isEqualTo(NOW.minusSeconds(24));
	}

	@Test
	void trackedAsOfWhenDaemonIsDownIsTheLastComparison() {
		Node node = node(NodeState.ENGINE_DOWN, NOW, this.current.published(false));
		assertThat(node.isTracked()).isFalse();
		assertThat(node.trackedAsOf(NOW)).isEqualTo(LAST);
	}

	@Test
	void trackedAsOfWhenNodeIsLostSubtractsTheGreatestAgeFromItsLoss() {
		Node node = node(NodeState.LOST, NOW.minusSeconds(100), this.current.published(true));
		assertThat(node.isTracked()).isFalse();
		assertThat(node.trackedAsOf(NOW)).isEqualTo(NOW.minusSeconds(124));
	}

	@Test
	void trackedAsOfWhenNodeNeverComparedIsNull() {
		Node node = node(NodeState.UP, NOW, TrackingStatus.NONE);
		assertThat(node.isTracked()).isFalse();
		assertThat(node.trackedAsOf(NOW)).isNull();
	}

	private static Node node(NodeState state, Instant since, TrackingStatus tracking) {
		return new Node(new NodeName("a"), state, since, true, false, "", Map.of(), null, "", tracking, false, "", null,
				Capability.ALL);
	}

}
