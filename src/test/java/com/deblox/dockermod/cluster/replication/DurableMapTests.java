package com.deblox.dockermod.cluster.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link DurableMap}. {@code ProjectStoreTests} cover its secrets and merges.
 */
@ExtendWith(SharedCluster.class)
class DurableMapTests {

	private static final Note FIRST = new Note("a", 1);

	private static final Note SECOND = new Note("a", 3);

	private final RoutingCluster cluster;

	private final Path folder;

	private volatile Instant now = Instant.ofEpochMilli(1);

	private String name = UUID.randomUUID().toString();

	DurableMapTests(RoutingCluster cluster, @TempDir Path folder) {
		this.cluster = cluster;
		this.folder = folder;
	}

	@Test
	void writeReachesTheMemoryAndTheDiskOfAnotherNode() {
		DurableMap<Note> other = open(this.cluster.nodeB, "b");
		open(this.cluster.nodeA, null).write(FIRST);
		await().until(() -> FIRST.equals(other.copy().get("a")));
		await().until(() -> Files.exists(this.folder.resolve("b")));
		assertThat(restart("b").copy().all()).containsOnly(Map.entry("a", FIRST));
	}

	@Test
	void valueThatRepeatsAnotherReachesEachMemoryAndNoDisk() {
		DurableMap<Note> other = open(this.cluster.nodeB, "b");
		DurableMap<Note> map = open(this.cluster.nodeA, "a");
		Note first = new Note("pulse", 1);
		Note second = new Note("pulse", 3);
		map.write(first);
		map.write(second);
		await().until(() -> second.equals(other.copy().get("pulse")));
		assertThat(other.save()).isTrue();
		assertThat(restart("a").copy().get("pulse")).isEqualTo(first);
		assertThat(restart("b").copy().get("pulse")).isEqualTo(first);
	}

	@Test
	void restoreOfANodeWithAnOldFileKeepsTheNewerValue() {
		open(this.cluster.nodeA, "old").write(FIRST);
		this.now = Instant.ofEpochMilli(SECOND.changed());
		restart(null).write(SECOND);
		DurableMap<Note> returned = open(this.cluster.nodeB, "old");
		// no write may be under way when the folder is removed
		returned.reseal();
		assertThat(returned.copy().get("a")).isEqualTo(SECOND);
		assertThat(open(this.cluster.nodeC, null).copy().get("a")).isEqualTo(SECOND);
	}

	@Test
	void restoreKeepsTheFieldsOfLaterVersions() {
		String later = "{\"key\":\"a\",\"changed\":1,\"later\":true}";
		shared().set("a", later);
		DurableMap<Note> map = open(this.cluster.nodeA, null);
		shared().delete("a");
		map.restore();
		assertThat(shared().get("a")).isEqualTo(later);
		assertThat(map.size("a")).isEqualTo(later.length());
	}

	@Test
	void removeExpiredTakesOnlyTheExpiredValuesFromBothMaps() {
		DurableMap<Note> map = open(this.cluster.nodeA, null);
		map.write(FIRST);
		this.now = Instant.ofEpochMilli(2);
		map.write(new Note("b", 0));
		map.expire((note) -> note.changed() < 2);
		// a late event of the write can bring the value back until the next pass
		await().untilAsserted(() -> {
			map.removeExpired();
			assertThat(map.copy().all()).containsOnlyKeys("b");
			assertThat(shared().keySet()).containsOnly("b");
		});
	}

	@Test
	void resealWritesTheFileAfterAFailure() throws IOException {
		DurableMap<Note> map = open(this.cluster.nodeA, "missing/a");
		map.write(FIRST);
		assertThat(map.findFailure(DiskNeed.always(""))).isPresent();
		assertThat(map.copy().get("a")).isEqualTo(FIRST);
		Files.createDirectory(this.folder.resolve("missing"));
		map.reseal();
		assertThat(restart("missing/a").copy().get("a")).isEqualTo(FIRST);
	}

	@Test
	void fileHasTheNewestValueAndLosesTheOthersAtTheNextReseal() {
		DurableMap<Note> map = open(this.cluster.nodeA, "a");
		List.of(FIRST, SECOND).forEach(map::write);
		assertThat(restart("a").copy().get("a")).isEqualTo(SECOND);
		map.reseal();
		assertThat(this.folder.resolve("a")).content().hasLineCount(1);
	}

	@Test
	void valueThatThisVersionCannotReadStaysInTheSharedMap() {
		shared().set("a", "{\"key\":\"a\",\"changed\":\"later\"}");
		assertThat(open(this.cluster.nodeA, null).copy().all()).isEmpty();
		assertThat(shared().keySet()).containsOnly("a");
	}

	@Test
	void fileWithADamagedLineGivesTheOtherValues() throws IOException {
		open(this.cluster.nodeA, "a").write(FIRST);
		Files.writeString(this.folder.resolve("a"), "damaged\n" + Files.readString(this.folder.resolve("a")));
		assertThat(restart("a").copy().get("a")).isEqualTo(FIRST);
	}

	@Test
	void writeOutranksAnAmendmentOfTheSameValueWhateverTheClockSays() {
		DurableMap<Note> map = open(this.cluster.nodeA, null);
		map.write(new Note("a", 99));
		assertThat(shared().get("a")).isEqualTo("{\"key\":\"a\",\"changed\":1}");
		map.write(FIRST);
		map.amend(FIRST, FIRST);
		assertThat(map.copy().get("a")).isEqualTo(SECOND);
		this.now = Instant.ofEpochMilli(50);
		map.amend(SECOND, FIRST);
		assertThat(map.copy().get("a")).isEqualTo(new Note("a", 4));
		assertThat(map.overrule(SECOND, FIRST)).isEqualTo(new Note("a", 5)).isEqualTo(map.copy().get("a"));
		map.write(FIRST);
		assertThat(map.copy().get("a")).isEqualTo(new Note("a", 50));
	}

	@Test
	void writeWhenTheDiskRefusesGivesAllValuesToTheOthersBeforeItThrows() throws IOException {
		DurableMap<Note> other = open(this.cluster.nodeB, null);
		DurableMap<Note> map = open(this.cluster.nodeA, "missing/a");
		Note setting = new Note("setting", 0);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> map.write(List.of(setting, FIRST)))
			.withMessageStartingWith(
					"The change of a note holds, but a restart of all nodes can undo it, because a cannot write");
		await().until(() -> other.copy().all().size() == 2);
		Files.createDirectory(this.folder.resolve("missing"));
		map.requireOnDisk(setting);
		assertThat(restart("missing/a").copy().all()).containsOnlyKeys("setting", "a");
	}

	@Test
	void nodeWithoutAFolderFailsOnlyWhatNeedsOne() {
		DurableMap<Note> map = open(this.cluster.nodeA, null);
		map.write(FIRST);
		assertThat(map.findFailure(DiskNeed.ifStored(""))).isEmpty();
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> map.write(new Note("setting", 0)))
			.withMessageContaining("has no folder");
	}

	private IMap<String, String> shared() {
		return this.cluster.nodeA.hazelcast.getMap(this.name);
	}

	/** Starts a cluster that has only one file. */
	private DurableMap<Note> restart(@Nullable String disk) {
		this.name = UUID.randomUUID().toString();
		return open(this.cluster.nodeA, disk);
	}

	private DurableMap<Note> open(TestNode node, @Nullable String disk) {
		DurableMap<Note> map = new DurableMap<>(node.hazelcast, node.handlers, this.name,
				new SealedFile(new DurableFile((disk != null) ? this.folder.resolve(disk) : null), TestMembers.SECRET),
				Note.class, new NodeName("a"), () -> this.now);
		map.restore();
		return map;
	}

	/** A value without content. */
	record Note(String key, long changed) implements DurableMap.Value {

		@Override
		public boolean repeats(DurableMap.Value earlier) {
			return this.key.equals("pulse");
		}

		@Override
		public @Nullable DiskNeed diskNeed() {
			return this.key.equals("setting") ? DiskNeed.ofSetting("a note") : null;
		}

	}

}
