package com.deblox.dockermod.cluster.replication;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BinaryOperator;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

/**
 * Tests that all nodes of a {@link DurableMap} end with the same values.
 */
@ExtendWith(SharedCluster.class)
class DurableMapConvergenceTests {

	private static final Comparator<Note> ORDER = Comparator.comparingLong(Note::changed)
		.thenComparingInt((note) -> note.text().length())
		.thenComparing(Note::text);

	private static final Note WINNER = new Note("a", 1, "content");

	private static final Note LOSER = new Note("a", 1, "");

	private final List<HazelcastInstance> members;

	private final String name = UUID.randomUUID().toString();

	private final IMap<String, String> shared;

	DurableMapConvergenceTests(RoutingCluster cluster) {
		this.members = List.of(cluster.nodeA.hazelcast, cluster.nodeB.hazelcast, cluster.nodeC.hazelcast);
		this.shared = cluster.nodeA.hazelcast.getMap(this.name);
	}

	@Slow(sample = 1)
	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2, 3 })
	void nodesThatWroteApartAgreeInMemoryAndOnDisk(long seed, @TempDir Path folder) {
		Random random = new Random(seed);
		Map<String, Note> expected = new HashMap<>();
		List<Integer> nodes = new ArrayList<>(List.of(0, 1, 2));
		for (int node : nodes) {
			DurableMap<Note> apart = alone(folder.resolve("disk" + node));
			for (int i = 0; i < 15; i++) {
				Note note = new Note("key" + random.nextInt(6), random.nextInt(2), "text" + random.nextInt(20));
				put(apart, note);
				expected.merge(note.key(), note, BinaryOperator.maxBy(ORDER));
			}
		}
		Collections.shuffle(nodes, random);
		List<DurableMap<Note>> maps = nodes.stream()
			.map((node) -> open(this.members.get(node), this.name, folder.resolve("disk" + node)))
			.toList();
		maps.forEach(DurableMap::restore);
		for (DurableMap<Note> map : maps) {
			map.mirror().reload(expected.keySet());
			map.reseal();
		}
		for (int node : nodes) {
			assertThat(maps.get(node).copy().all()).isEqualTo(expected);
			assertThat(alone(folder.resolve("disk" + node)).copy().all()).isEqualTo(expected);
		}
	}

	@Test
	void putWhenValueLosesLeavesTheWinnerForNodesThatJoinLater() {
		DurableMap<Note> map = open(this.members.get(0), this.name, null);
		List.of(WINNER, LOSER).forEach((note) -> put(map, note));
		assertThat(open(this.members.get(1), this.name, null).copy().get("a")).isEqualTo(WINNER);
	}

	/** An older node overwrites in a put, but restores only a value with a later time. */
	@Test
	void restoreWhenOlderNodeWroteTheLoserWritesOnceAndKeepsTheTime() {
		List<DurableMap<Note>> maps = this.members.stream().map((member) -> open(member, this.name, null)).toList();
		put(maps.getFirst(), WINNER);
		this.shared.set("a", json(LOSER));
		long version = this.shared.getEntryView("a").getVersion();
		maps.forEach(DurableMap::restore);
		maps.forEach(DurableMap::restore);
		assertThat(this.shared.get("a")).isEqualTo(json(WINNER));
		assertThat(this.shared.getEntryView("a").getVersion()).isEqualTo(version + 1);
	}

	@Slow
	@Test
	void restoreWhenAnotherNodeWritesInBetweenTriesAgain() {
		IMap<?, ?> overtaken = mock(IMap.class, delegatesTo(this.shared));
		HazelcastInstance member = mock(HazelcastInstance.class, delegatesTo(this.members.getFirst()));
		willReturn(overtaken).given(member).getMap(this.name);
		this.shared.set("a", json(WINNER));
		DurableMap<Note> map = open(member, this.name, null);
		willReturn(Map.of()).given(overtaken).getAll(any());
		this.shared.set("a", json(new Note("a", 0, "older")));
		map.restore();
		assertThat(this.shared.get("a")).isEqualTo(json(WINNER));
	}

	private DurableMap<Note> alone(Path disk) {
		return open(this.members.getFirst(), UUID.randomUUID().toString(), disk);
	}

	private static DurableMap<Note> open(HazelcastInstance member, String name, @Nullable Path disk) {
		return new DurableMap<>(member, TestTasks.handlers(member), name,
				new SealedFile(new DurableFile(disk), TestMembers.SECRET), Note.class, new NodeName("a"),
				Clock.systemUTC());
	}

	/** Keeps the time of the note. */
	private static void put(DurableMap<Note> map, Note note) {
		map.store(Map.of(note.key(), json(note)));
	}

	private static String json(Note note) {
		return JsonMapper.shared().writeValueAsString(note);
	}

	/** A value with content. */
	record Note(String key, long changed, String text) implements DurableMap.Value {
	}

}
