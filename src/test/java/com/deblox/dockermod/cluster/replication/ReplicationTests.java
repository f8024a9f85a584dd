package com.deblox.dockermod.cluster.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * That all copies of a sharded map become equal, and that a node reads only what it
 * lacks. Hazelcast's map has no backups here, so each loss takes a part of it along. The
 * first member, {@code a}, reads that map to complete the shard of a lost node.
 */
@Slow
class ReplicationTests {

	private static final int ITEMS = 500;

	private final List<ShardHost> live = new ArrayList<>();

	/** The hosts whose entries all copies must have. */
	private final List<ShardHost> owners = new ArrayList<>();

	private final Map<ShardHost, Integer> reads = new HashMap<>();

	private ShardHost a;

	private ShardHost b;

	private ShardHost c;

	@BeforeEach
	void start() throws InterruptedException {
		this.a = start("a");
		this.b = start("b");
		this.c = start("c");
		this.live.forEach((host) -> host.write(0, ITEMS, "first"));
		allAreRight();
	}

	@AfterEach
	void stop() {
		this.live.forEach(ShardHost::close);
	}

	@Test
	void joinRestartAndLossCostWhatHasChanged() throws InterruptedException {
		ShardHost d = start("d");
		assertThat(d.map.all()).as("before it serves").isEqualTo(truth());
		d.write(0, 3, "new");
		allAreRight();
		assertThat(read(d)).isBetween(3 * ITEMS, 3 * ITEMS + 10);
		assertThat(read(this.b)).isBetween(3, 10);

		kill(this.c);
		allAreRight();
		assertThat(read(this.b)).isZero();

		ShardHost back = start("c");
		assertThat(back.own).as("what its last process left").isEqualTo(this.c.own);
		back.write(0, 2, "changed");
		back.remove(7);
		allAreRight();
		assertThat(read(this.b)).isBetween(2, 10);
	}

	@Test
	void lossWhenOnlyOneNodeHasTheLastChangesSpreadsThem() throws InterruptedException {
		Runnable hear = this.b.deafen();
		this.c.write(0, 5, "last");
		this.c.remove(9);
		await().until(() -> this.a.map.all().equals(truth()));
		kill(this.c);
		hear.run();
		allAreRight();
		assertThat(read(this.b)).isBetween(5, 10);
		assertThat(start("d").map.all()).isEqualTo(truth());

		this.owners.remove(this.c);
		await().until(() -> this.b.node.sees("c", NodeState.LOST));
		this.b.node.pool.unregister("c");
		allAreRight();
	}

	@Test
	void restartWhenTheClockWasSetBackReplacesTheShard() throws InterruptedException {
		ShardVersion ahead = new ShardVersion(Long.MAX_VALUE / 2, 5);
		kill(this.c);
		this.a.shards.apply(new Delta<>(this.c.name(), this.a.shards.version(this.c.name()), ahead, List.of()));
		ShardHost back = start("c");
		back.remove(1);
		allAreRight();
		assertThat(this.b.shards.version(back.name())).isGreaterThan(ahead);
	}

	@Test
	void mergeAfterChangesOnBothSidesSendsOnlyThese() {
		Runnable hearA = this.a.deafen();
		Runnable hearC = this.c.deafen();
		this.a.write(0, 5, "in the large part");
		this.c.write(0, 5, "in the small part");
		this.c.remove(9);
		for (ShardHost other : List.of(this.a, this.b)) {
			suspect(other, this.c);
			suspect(this.c, other);
		}
		hearA.run();
		hearC.run();
		await().atMost(Duration.ofMinutes(2))
			.until(() -> this.live.stream()
				.allMatch((host) -> host.node.hazelcast.getCluster().getMembers().size() == 3));
		allAreRight();
		assertThat(read(this.b)).isLessThan(ITEMS / 10);
	}

	@Test
	void awaitPeersEndsWhenAllHaveTheChangeOrCannotTakeIt() {
		for (int i = 0; i < 50; i++) {
			this.a.write(i, i + 1, "awaited");
			// a busy machine can use up the patience, and then nothing is guaranteed
			long start = System.nanoTime();
			this.a.map.awaitPeers();
			if (System.nanoTime() - start < Duration.ofSeconds(1).toNanos()) {
				assertThat(this.c.map.get(this.a.key(i))).isEqualTo(Item.of("a", "awaited"));
			}
		}
		Runnable hear = this.b.deafen();
		this.a.write(0, ITEMS, "missed");
		this.a.map.awaitPeers();
		await().until(() -> this.c.map.all().equals(truth()));
		assertThat(this.b.map.get("a/0")).isEqualTo(Item.of("a", "awaited"));
		hear.run();
		allAreRight();
	}

	@Test
	void editOfAnotherShardShowsAtOnceAndItsNodeHasTheLastWord() {
		List<String> edited = new CopyOnWriteArrayList<>();
		this.b.map.onEdited(edited::add);
		this.a.map.put("b/new", Item.of("b", "guessed"));
		assertThat(this.a.map.get("b/new")).isNotNull();
		this.b.own.put("b/new", Item.of("b", "guessed"));
		this.a.map.put("b/1", Item.of("b", "guessed"));
		this.a.map.remove("b/2");
		this.b.own.remove("b/2");
		allAreRight();
		await().untilAsserted(() -> assertThat(edited).containsOnly("b/new", "b/1", "b/2"));

		this.c.deafen();
		this.a.map.put("c/new", Item.of("c", "its node never heard of it"));
		this.c.own.put("c/new", Item.of("c", "its node never heard of it"));
		this.b.map.put("c/other", Item.of("c", "nor of this"));
		this.c.own.put("c/other", Item.of("c", "nor of this"));
		kill(this.c);
		allAreRight();
		this.b.map.remove("c/3");
		this.c.own.remove("c/3");
		allAreRight();
	}

	@Test
	void twinWithTheSameNameWritesTheShardOnlyAfterTheFirstHasLeft() throws InterruptedException {
		ShardHost twin = new ShardHost("c", this.a);
		this.live.add(twin);
		this.c.write(0, 5, "of the first");
		allAreRight();
		long first = twin.shards.version(twin.name()).series();
		kill(this.c);
		// until the twin serves, the others send it the shard as that of a lost node
		await().until(() -> twin.shards.version(twin.name()).series() != first);
		this.owners.remove(this.c);
		this.owners.add(twin);
		twin.own.putAll(this.c.own);
		twin.remove(1);
		allAreRight();
	}

	private ShardHost start(String name) throws InterruptedException {
		ShardHost host = new ShardHost(name, this.live.isEmpty() ? null : this.live.getFirst());
		this.live.add(host);
		this.owners.removeIf((owner) -> owner.name().equals(host.name()));
		this.owners.add(host);
		return host;
	}

	private void kill(ShardHost host) {
		this.live.remove(host);
		host.close();
		await().until(() -> this.live.stream()
			.allMatch((other) -> other.node.hazelcast.getCluster().getMembers().size() == this.live.size()));
	}

	private static void suspect(ShardHost host, ShardHost other) {
		ClusterServiceImpl cluster = ((HazelcastInstanceProxy) host.node.hazelcast).getOriginal().node
			.getClusterService();
		cluster.getMembers()
			.stream()
			.filter((member) -> member.getAddress()
				.equals(other.node.hazelcast.getCluster().getLocalMember().getAddress()))
			.forEach((member) -> cluster.suspectMember(member, "the test splits the cluster", true));
	}

	private Map<String, Item> truth() {
		Map<String, Item> truth = new HashMap<>();
		this.owners.forEach((host) -> truth.putAll(host.own));
		return truth;
	}

	/** Returns the number of values that a host has read between the last two checks. */
	private int read(ShardHost host) {
		return this.reads.getOrDefault(host, 0);
	}

	private void allAreRight() {
		Map<String, Item> truth = truth();
		for (ShardHost host : this.live) {
			await().untilAsserted(
					() -> assertThat(new HashMap<>(host.map.all())).as("the copy of " + host.name()).isEqualTo(truth));
		}
		this.live.forEach((host) -> this.reads.put(host, host.serializer.read.getAndSet(0)));
		ShardHost reader = this.live.get(1);
		await().ignoreExceptions()
			.untilAsserted(() -> assertThat(new HashMap<>(reader.shared())).as("Hazelcast's map").isEqualTo(truth));
		reader.serializer.read.set(0);
	}

}
