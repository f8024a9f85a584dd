package com.deblox.dockermod.core.holds;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.holds.ProjectChange.Kind;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Holds} and {@link ChangeRecovery}.
 */
class HoldsTests {

	private static final HoldScope SHOP = HoldScope.project("", "shop", "a");

	private final TestHolds a = new TestHolds("a");

	private final TestHolds b = this.a.start("b");

	/**
	 * Each row names the changes that may start beside a first one. All others are
	 * refused.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# first  | it runs | it cannot end           | its node is lost
			DEPLOY   | -       | DEPLOY ROLLBACK REMOVAL | DEPLOY ROLLBACK REMOVAL
			ROLLBACK | -       | DEPLOY ROLLBACK REMOVAL | DEPLOY ROLLBACK REMOVAL
			REMOVAL  | -       | DEPLOY ROLLBACK REMOVAL | DEPLOY ROLLBACK REMOVAL
			UPDATE   | -       | -                       | DEPLOY ROLLBACK REMOVAL
			BACKUP   | -       | -                       | DEPLOY ROLLBACK REMOVAL
			RESTORE  | -       | -                       | DEPLOY ROLLBACK REMOVAL
			MOVE     | -       | -                       | -
			""")
	void eachPairOfChanges(Kind first, String running, String interrupted, String lost) {
		Hold hold = this.a.holds.take(change(first, SHOP));
		assertThat(allowed(this.a, first)).isEqualTo(running);
		assertThat(allowed(this.b, first)).isEqualTo(running);
		this.b.see("a", NodeState.LOST);
		assertThat(allowed(this.b, first)).isEqualTo(lost);
		this.b.see("a", NodeState.UP);
		hold.interrupt("refused");
		assertThat(allowed(this.b, first)).isEqualTo(interrupted);
		this.b.see("a", null);
		assertThat(allowed(this.b, first).split(" ", -1)).hasSameSizeAs(Kind.values());
	}

	private static String allowed(TestHolds node, Kind first) {
		StringJoiner allowed = new StringJoiner(" ").setEmptyValue("-");
		for (Kind second : Kind.values()) {
			try {
				node.holds.take(change(second, SHOP)).close();
				allowed.add(second.name());
			}
			catch (EngineException ex) {
				assertThat(ex).hasMessageMatching(
						"The " + first.noun() + " of shop that ada started on a at 2\\S+Z has not ended.+");
			}
		}
		return allowed.toString();
	}

	@Test
	void takeLetsTheProjectsOfOtherOwnersAndHomesPass() {
		this.a.holds.take(change(Kind.DEPLOY, SHOP));
		this.b.holds.take(change(Kind.DEPLOY, HoldScope.project("bob", "shop", "a")));
		this.b.holds.take(change(Kind.DEPLOY, HoldScope.project("", "shop", "b")));
		assertRefused(change(Kind.DEPLOY, HoldScope.project("bob", "shop", HoldScope.ANYWHERE)));
	}

	@Test
	void checkAsksTheClusterBeforeItRefuses() {
		MemoryMap<HoldRecord> memory = new MemoryMap<>();
		TestHolds source = new TestHolds("a", memory.map, new ConcurrentHashMap<>());
		Holds returned = source.start("b").holds;
		Hold move = source.holds.take(change(Kind.MOVE, SHOP));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> returned.checkFree(change(Kind.MOVE, SHOP)));
		memory.onRefresh = move::close;
		assertThatNoException().isThrownBy(() -> returned.checkFree(change(Kind.MOVE, SHOP)));
	}

	@Test
	void reservationAdmitsOneChangeOfItsOwnAndEndsWithItsNode() {
		ProjectChange own = change(Kind.UPDATE, SHOP);
		this.a.holds.take(own.asReservation());
		try (Hold _ = this.b.holds.take(own)) {
			assertRefused(own);
		}
		assertRefused(change(Kind.MOVE, SHOP));
		this.b.see("a", NodeState.LOST);
		this.b.holds.take(change(Kind.MOVE, SHOP)).close();
		this.a.start("a").recover();
		assertThat(this.b.all()).isEmpty();
	}

	@Test
	void updateWaitsOnlyForThatOfAnotherContainer() {
		HoldScope web = HoldScope.container("", "web", new NodeName("a"));
		Hold first = this.a.holds.take(change(Kind.UPDATE, SHOP, web).asReservation());
		assertRefused(change(Kind.UPDATE, SHOP, web).asReservation());
		Thread second = Thread.startVirtualThread(() -> this.b.holds.take(change(Kind.UPDATE, SHOP).asReservation()));
		await().until(() -> second.getState() == Thread.State.TIMED_WAITING);
		first.close();
		await().untilAsserted(() -> assertThat(this.b.all()).map(HoldRecord::node).containsExactly("b"));
	}

	@Test
	void backupGoesOnAtTheNextHostWhileTheFirstOneKeepsTrying() {
		ProjectChange backup = change(Kind.BACKUP, SHOP);
		this.a.holds.take(backup).interrupt("port is taken");
		this.b.holds.take(backup);
		assertThat(this.b.all()).hasSize(2);
	}

	@Test
	void moveThatOnlyCleansUpRefusesOnlyMoves() {
		this.a.holds.take(change(Kind.MOVE, SHOP)).report("b is lost", true);
		assertThat(allowed(this.b, Kind.MOVE)).isEqualTo("DEPLOY ROLLBACK REMOVAL UPDATE BACKUP RESTORE");
	}

	@Test
	void awaitServesTheChangesInTheOrderOfTheirArrival() {
		Hold first = this.a.holds.take(change(Kind.BACKUP, SHOP));
		List<Integer> served = new CopyOnWriteArrayList<>();
		for (int number : List.of(1, 2, 3, 4)) {
			Thread.startVirtualThread(() -> {
				try (Hold _ = ((number % 2 == 0) ? this.a : this.b).holds.await(change(Kind.DEPLOY, SHOP),
						Duration.ofMinutes(1), (reason) -> {
						})) {
					served.add(number);
				}
			});
			await().until(() -> this.a.all()
				.stream()
				.filter((hold) -> hold.since() < System.currentTimeMillis())
				.count() == number + 1);
		}
		first.close();
		await().untilAsserted(() -> assertThat(served).containsExactly(1, 2, 3, 4));
	}

	@Test
	void holdOutlastsACrashAsLongAsItsJournal() {
		ProjectChange backup = change(Kind.BACKUP, SHOP);
		this.a.holds.take(backup);
		TestHolds restarted = this.a.start("a");
		restarted.recover(journal(backup, (hold) -> {
			throw new DaemonError(500, "port is taken");
		}));
		assertThat(this.b.holds.troubled()).map(HoldRecord::trouble).containsExactly("port is taken");
		assertRefused(change(Kind.DEPLOY, SHOP));
		restarted.recover(journal(backup, Hold::close));
		assertThat(this.b.all()).isEmpty();
	}

	@Test
	void recoveryWaitsForTheChangeOfAnotherNode() {
		List<Hold> ended = new CopyOnWriteArrayList<>();
		Journals journal = journal(change(Kind.DEPLOY, SHOP), ended::add);
		try (Hold _ = this.b.holds.take(change(Kind.DEPLOY, SHOP))) {
			this.a.recover(journal);
			assertThat(ended).isEmpty();
		}
		this.a.recover(journal);
		assertThat(ended).hasSize(1);
	}

	@Slow
	@Test
	@ExtendWith(SharedCluster.class)
	void takeThroughTwoNodesAtOnceSucceedsOnce(RoutingCluster cluster) {
		Map<String, NodeState> states = new ConcurrentHashMap<>();
		List<TestHolds> nodes = Stream.of(cluster.nodeA, cluster.nodeB)
			.map((node) -> new TestHolds(node.nodes.self().value(),
					new DurableMap<>(node.hazelcast, node.handlers, "holds",
							new SealedFile(new DurableFile(null), new ClusterSecret(null)), HoldRecord.class,
							node.nodes.self(), Clock.systemUTC()),
					states))
			.toList();
		for (int round = 0; round < 10; round++) {
			HoldScope project = HoldScope.project("", "shop" + round, HoldScope.ANYWHERE);
			List<Hold> taken = new CopyOnWriteArrayList<>();
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> Concurrently.forEach(nodes,
					(node) -> taken.add(node.holds.take(change(Kind.DEPLOY, project)))));
			assertThat(taken).hasSize(1).first().satisfies(Hold::close);
		}
	}

	private void assertRefused(ProjectChange change) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.b.holds.take(change))
			.withMessageContaining("has not ended");
	}

	private static ProjectChange change(Kind kind, HoldScope... scopes) {
		return new ProjectChange(kind, RequestId.random().value(), "ada", List.of(scopes), false);
	}

	private static Journals journal(ProjectChange change, Consumer<Hold> end) {
		Journals journals = mock();
		given(journals.covers(change.kind())).willReturn(true);
		given(journals.read()).willReturn(List.of(new Journals.Unfinished(change, end)));
		return journals;
	}

}
