package com.deblox.dockermod.cluster.replication;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.ValueBytes;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * The protocol of shards without a network, with random orders of its messages.
 */
class ShardsTests {

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	private static final NodeName C = new NodeName("c");

	/**
	 * Deltas come from the owner or from another copy, and are late, lost or repeated.
	 * The owner restarts with the shard of any copy.
	 */
	@Slow
	@Test
	void copiesWithTheSameVersionHaveTheSameEntries() {
		for (long seed = 0; seed < 200; seed++) {
			Random random = new Random(seed);
			List<Shards<Item>> all = new ArrayList<>(List.of(shards(A), shards(B), shards(C), shards(C)));
			ShardWriter<Item> owner = restart(all, all.get(1));
			List<Delta<Item>> underWay = new ArrayList<>();
			for (int step = 0; step < 300; step++) {
				Shards<Item> copy = all.get(1 + random.nextInt(3));
				int choice = random.nextInt(100);
				if (choice < 35) {
					owner.write(A, changes(random, (choice == 0) ? 400 : 3));
				}
				else if (choice < 65) {
					underWay.add(all.get(random.nextInt(4)).since(A, copy.version(A)));
				}
				else if (choice < 98 && !underWay.isEmpty()) {
					copy.apply(underWay.get(underWay.size() - 1 - random.nextInt(Math.min(underWay.size(), 3))));
				}
				else if (choice >= 98) {
					owner = restart(all, copy);
				}
				agree(all, seed);
			}
			Shards<Item> truth = all.getFirst();
			for (Shards<Item> copy : all) {
				copy.apply(truth.since(A, copy.version(A)));
				assertThat(copy.copy.all()).as("seed " + seed).isEqualTo(truth.copy.all());
			}
		}
	}

	private static ShardWriter<Item> restart(List<Shards<Item>> all, Shards<Item> source) {
		Shards<Item> shards = shards(A);
		shards.apply(source.since(A, ShardVersion.NONE));
		all.set(0, shards);
		ShardWriter<Item> writes = new ShardWriter<>(shards);
		writes.claim(false);
		return writes;
	}

	private static void agree(List<Shards<Item>> all, long seed) {
		for (Shards<Item> one : all) {
			all.stream()
				.filter((other) -> other != one && other.version(A).equals(one.version(A)))
				.forEach((other) -> assertThat(other.copy.all().equals(one.copy.all())).as("seed %d", seed).isTrue());
		}
	}

	private static List<EntryChange<Item>> changes(Random random, int most) {
		return IntStream.rangeClosed(0, random.nextInt(most))
			.mapToObj((i) -> new EntryChange<Item>("k" + random.nextInt(20),
					random.nextBoolean() ? new Item(A, "é" + random.nextInt(5)) : null))
			.toList();
	}

	@Test
	void addListenerWhenAChangeArrivesMeanwhileDoesNotDeadlock() {
		Shards<Item> shards = shards(C);
		ShardedMap<Item> map = new ShardedMap<>(shards, new ShardWriter<>(shards), () -> {
		});
		shards.set(shards.of(A), "present", new Item(A, ""));
		Thread peer = Thread.ofPlatform().daemon().unstarted(() -> shards.set(shards.of(A), "new", new Item(A, "")));
		List<String> seen = new CopyOnWriteArrayList<>();
		Thread.ofPlatform().daemon().start(() -> map.addListener((key, before, now) -> {
			if (key.equals("present")) {
				peer.start();
				await().until(() -> peer.getState() == Thread.State.BLOCKED);
			}
			seen.add(key + " " + map.own(key));
		}));
		await().untilAsserted(() -> assertThat(seen).containsExactly("present null", "new null"));
	}

	@Test
	void keyOfSeveralNodesHasAnEntryForEachThatKeepsItsPlace() {
		Shards<Item> shards = shards(C);
		ShardedMap<Item> map = new ShardedMap<>(shards, new ShardWriter<>(shards), () -> {
		});
		List.of(B, A, C).forEach((node) -> shards.set(shards.of(node), "k", new Item(node, "")));
		shards.set(shards.of(A), "k2", new Item(A, "other"));
		assertThat(map.everywhere("k")).extracting(Item::node).containsExactly(B, A, C);
		List<Item> removed = new ArrayList<>();
		map.addListener((key, before, now) -> removed.add(before));
		removed.clear();
		shards.drop(B);
		shards.set(shards.of(A), "k", new Item(A, "new"));
		map.remove(C, "k");
		assertThat(removed).containsExactly(new Item(B, ""), new Item(A, ""), new Item(C, ""));
		assertThat(map.everywhere("k")).containsExactly(new Item(A, "new"));
		assertThat(map.get(A, "k")).isEqualTo(new Item(A, "new"));
		assertThat(map.get(B, "k")).isNull();
	}

	@Test
	void codecReadsWhatItWroteAndRefusesAPartOfIt() {
		HazelcastInstance member = TestMembers.start("a", null,
				(config) -> ShardHost.configure(config, new Item.Serializer()));
		try {
			ShardCodec<Item> codec = new ShardCodec<>(new ValueBytes(member));
			Random random = new Random(31);
			for (int i = 0; i < 500; i++) {
				List<EntryChange<Item>> changes = changes(random, 12);
				byte[] bytes = codec.encode(changes);
				assertThat(codec.decode(bytes)).isEqualTo(changes);
				byte[] part = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length / 2));
				assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(() -> codec.decode(part));
			}
		}
		finally {
			member.getLifecycleService().terminate();
		}
	}

	private static Shards<Item> shards(NodeName self) {
		return new Shards<>(self, Item::node, (now, key, before) -> now);
	}

}
