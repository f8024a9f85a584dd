package com.deblox.dockermod.cluster.rejoin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.StreamTransports;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.hazelcast.LocalMember;
import com.deblox.dockermod.cluster.hazelcast.TestFaults;
import com.deblox.dockermod.cluster.membership.HostNotice;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.cluster.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Real members, of which Hazelcast merges none by itself.
 */
class RejoinWatchTests {

	private static final Duration STEP = Duration.ofSeconds(5);

	private final List<Watched> nodes = new ArrayList<>();

	private final List<String> restarts = new CopyOnWriteArrayList<>();

	private final SteppedClock clock = new SteppedClock();

	@AfterEach
	void stop() {
		this.nodes.forEach(Watched::kill);
	}

	@Slow
	@Test
	void checkWhenThrownOutReturnsDespiteATakenPermitAndADeadHost() {
		Watched a = start("a");
		Watched b = start("b");
		Watched c = start("c");
		Watched dead = start("dead");
		List<UUID> ids = List.of(a.id(), b.id());
		TestFaults.takePromotionPermit(c.node.hazelcast);
		TestFaults.throwOut(a.node.hazelcast, c.node.hazelcast);
		this.nodes.remove(dead);
		dead.kill();
		awaitWhole();
		assertThat(List.of(a.id(), b.id())).isEqualTo(ids);
		IntStream.range(0, 50).forEach((key) -> c.node.hazelcast.getMap("names").set(key, ""));
		assertThat(a.node.hazelcast.getMap("names").size()).isEqualTo(50);
	}

	@Test
	void checkWhenPartsAreEqualMovesOnlyOne() {
		Watched a = start("a");
		Watched b = start("b");
		List<UUID> ids = List.of(a.id(), b.id());
		TestFaults.throwOut(a.node.hazelcast, b.node.hazelcast);
		awaitWhole();
		assertThat(List.of(a.id(), b.id())).containsAnyElementsOf(ids);
	}

	@Slow
	@Test
	void checkWhenOldestHasDiedMovesNobody() {
		Watched oldest = start("a");
		List<UUID> ids = List.of(start("b").id(), start("c").id());
		this.nodes.remove(oldest);
		oldest.kill();
		// after a pause, even the majority searches
		this.clock.advance(Duration.ofSeconds(20));
		awaitWhole();
		assertThat(this.nodes).map(Watched::id).isEqualTo(ids);
	}

	@Slow
	@Test
	void checkWhenMoveHangsReportsItAndRestartsAfterTwoMinutes() {
		Watched a = start("a");
		start("b");
		Watched c = start("c");
		TestFaults.withMergesBlocked(c.node.hazelcast, () -> {
			leaveAlone(a, c);
			await().until(() -> step(c) > 0);
			double before = c.apartSeconds();
			this.clock.advance(Duration.ofHours(1));
			c.check();
			assertThat(c.apartSeconds()).as("a pause does not count").isLessThanOrEqualTo(before);
			await().pollInterval(Duration.ofMillis(1)).until(() -> step(c) >= 115);
			assertThat(c.node.notices.all()).map(HostNotice::kind).contains(HostNotice.Kind.APART);
			assertThat(this.restarts).isEmpty();
			await().until(() -> step(c) >= 120);
			assertThat(this.restarts).isNotEmpty();
		});
		awaitWhole();
		c.check();
		assertThat(c.apartSeconds()).isZero();
		assertThat(c.node.notices.has(HostNotice.Kind.APART)).isFalse();
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(strings = { "one member is out of reach, or older", "another secret" })
	void checkWhenLargerPartWouldNotKeepNodeNeitherMovesNorRestarts(String obstacle) {
		boolean hasOtherSecret = obstacle.equals("another secret");
		Watched a = start("a");
		Watched b = start("b");
		Watched c = start("c", hasOtherSecret ? new ClusterSecret("what only this node has now") : TestMembers.SECRET);
		if (!hasOtherSecret) {
			b.node.engine.answers(404, "page not found");
		}
		UUID id = c.id();
		leaveAlone(a, c);
		IntStream.range(0, 30).forEach((check) -> assertThat(step(c)).isZero());
		assertThat(c.id()).isEqualTo(id);
		assertThat(this.restarts).isEmpty();
	}

	private void leaveAlone(Watched oldest, Watched other) {
		TestFaults.throwOut(oldest.node.hazelcast, other.node.hazelcast);
		await().until(() -> {
			sendHeartbeats();
			return other.cluster.getMembers().size() == 1;
		});
	}

	private void sendHeartbeats() {
		this.nodes.forEach((one) -> TestFaults.sendHeartbeats(one.node.hazelcast));
	}

	private double step(Watched node) {
		this.clock.advance(STEP);
		node.check();
		return node.apartSeconds();
	}

	private void awaitWhole() {
		await().atMost(Duration.ofMinutes(1)).until(() -> {
			this.nodes.forEach(Watched::check);
			sendHeartbeats();
			Cluster first = this.nodes.getFirst().cluster;
			return first.getMembers().size() == this.nodes.size() && this.nodes.stream()
				.allMatch((one) -> one.cluster.getMembers().equals(first.getMembers()) && seesAll(one));
		});
	}

	private boolean seesAll(Watched one) {
		return this.nodes.stream().allMatch((other) -> one.node.sees(other.node.nodes.self().value(), NodeState.UP));
	}

	private Watched start(String name) {
		return start(name, TestMembers.SECRET);
	}

	private Watched start(String name, ClusterSecret secretOfStreams) {
		TestNode seed = this.nodes.isEmpty() ? null : this.nodes.getFirst().node;
		Watched node = new Watched(TestNode.start(name, seed, TestFaults::onlyForcedChanges), secretOfStreams);
		this.nodes.add(node);
		await().until(() -> this.nodes.stream().allMatch(this::seesAll));
		return node;
	}

	/** Unlike the manual clock of other tests, it waits for no task. */
	private static final class SteppedClock extends TaskClock {

		private final AtomicLong nanos = new AtomicLong();

		@Override
		public long now() {
			return this.nanos.get();
		}

		void advance(Duration time) {
			this.nanos.addAndGet(time.toNanos());
		}

	}

	private final class Watched {

		private final TestNode node;

		private final Cluster cluster;

		private final LocalMember member;

		private final RejoinWatch watch;

		private final MeterRegistry metrics = new SimpleMeterRegistry();

		Watched(TestNode node, ClusterSecret secret) {
			this.node = node;
			this.cluster = node.hazelcast.getCluster();
			this.member = new LocalMember(node.hazelcast);
			MemberViews views = new RejoinConfiguration().memberViews(node.hazelcast, this.member,
					new PeerStreams(node.nodes, node.hazelcast, StreamTransports.create(), secret, node.identity));
			node.engine.answers(views.before((request) -> node.engine.answer(404, "")));
			this.watch = new RejoinWatch(this.member, views, node.nodes, node.notices,
					RejoinWatchTests.this.restarts::add, RejoinWatchTests.this.clock);
			this.watch.bindTo(this.metrics);
		}

		UUID id() {
			return this.cluster.getLocalMember().getUuid();
		}

		double apartSeconds() {
			return this.metrics.get("dockermod.apart").gauge().value();
		}

		void check() {
			try {
				this.watch.check();
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

		void kill() {
			this.watch.close();
			this.member.close();
			this.node.kill();
		}

	}

}
