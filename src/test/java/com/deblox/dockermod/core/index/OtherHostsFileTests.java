package com.deblox.dockermod.core.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.KnownHosts;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class OtherHostsFileTests {

	private static final NodeName B = new NodeName("b");

	@TempDir
	private Path folder;

	private ShardedMap<ContainerEntry> containers = IndexFixtures.containers("a");

	private ShardedMap<ResourceEntry> resources = IndexFixtures.resources("a");

	private final Set<String> ownCopies = ConcurrentHashMap.newKeySet();

	@BeforeEach
	void stopAllNodes() {
		try (TestNode a = TestNode.start("a", null); TestNode _ = TestNode.start("b", a); OtherHostsFile _ = open(a)) {
			this.containers.put("1", IndexFixtures.of("ada", IndexFixtures.entry("1", "b", "db")));
			IndexFixtures.put(this.resources, IndexFixtures.volume("data", "b", "shop"));
			this.ownCopies.add("agent");
			a.pool.drain("a");
		}
	}

	@Test
	void startWhenHostHasNotReturnedKeepsItsNamesUntilItIsUnregistered() {
		try (TestNode a = TestNode.start("a", null); OtherHostsFile _ = open(a)) {
			assertThat(a.nodes.get("a").draining()).isTrue();
			assertThat(a.nodes.isLost(B)).isTrue();
			assertThat(this.containers.values())
				.containsExactly(IndexFixtures.of("ada", IndexFixtures.entry("1", "b", "db")));
			assertThat(this.resources.values()).containsExactly(IndexFixtures.volume("data", "b", "shop"));
			assertThat(this.ownCopies).containsExactly("agent");
			a.pool.unregister("b");
		}
		try (TestNode a = TestNode.start("a", null); OtherHostsFile _ = open(a)) {
			assertThat(a.nodes.find(B)).isNull();
			assertThat(this.containers.values()).isEmpty();
		}
	}

	@Slow
	@Test
	void startWhenClusterKnowsBetterRestoresNothing() {
		try (TestNode a = TestNode.start("a", null); TestNode _ = TestNode.start("b", a)) {
			a.pool.undrain("a");
			open(a).close();
			assertThat(a.nodes.get("a").draining()).isFalse();
			assertThat(a.nodes.isLost(B)).isFalse();
			assertThat(this.containers.values()).isEmpty();
		}
	}

	@Slow
	@Test
	void changesAreAppendedAndOutlastAPowerFailure() throws IOException {
		Path path = this.folder.resolve("other-hosts");
		List<String> atFailure;
		try (TestNode a = TestNode.start("a", null); OtherHostsFile file = open(a)) {
			// a write in the middle would leave the rest of these changes for the next
			// one
			synchronized (file) {
				addContainers(IndexChanges.MOST + 1);
			}
			await().until(() -> stored().containers().size() == IndexChanges.MOST + 2);
			String first = Files.readAllLines(path).getFirst();
			long size = Files.size(path);
			this.containers.remove("1");
			this.containers.put("2", IndexFixtures.entry("2", "b", "cache"));
			this.resources.remove(IndexFixtures.volume("data", "b", "shop").key());
			a.pool.undrain("a");
			await().until(() -> stored().known().equals(a.pool.known()) && stored().resources().isEmpty());
			atFailure = Files.readAllLines(path);
			assertThat(atFailure).startsWith(first);
			assertThat(Files.size(path)).isLessThan(size + 10_000);
		}
		Files.write(path, atFailure);
		try (TestNode a = TestNode.start("a", null); OtherHostsFile _ = open(a)) {
			assertThat(a.nodes.get("a").draining()).isFalse();
			assertThat(this.containers.all()).hasSize(IndexChanges.MOST + 2).containsKey("2").doesNotContainKey("1");
			assertThat(this.resources.values()).isEmpty();
		}
	}

	@Test
	void changesWhenTheyAreTooManyAskForAWholeFile() {
		IndexChanges changes = new IndexChanges();
		assertThat(changes.take(KnownHosts.NONE, List.of())).as("at the start").isNull();
		assertThat(changes.take(KnownHosts.NONE, List.of())).isNotNull();
		addContainers(IndexChanges.MOST + 1);
		this.containers.values().forEach((one) -> changes.add(null, StoredHosts.Container.of(one)));
		assertThat(changes.take(KnownHosts.NONE, List.of())).isNull();
	}

	@Test
	void fileStaysSmallWhileItsChangesGoOn() throws IOException {
		Path path = this.folder.resolve("other-hosts");
		long size = Files.size(path);
		try (TestNode a = TestNode.start("a", null); OtherHostsFile _ = open(a)) {
			for (int round = 0; round < 5; round++) {
				for (Consumer<String> change : List.<Consumer<String>>of(a.pool::undrain, a.pool::drain)) {
					change.accept("a");
					await().until(() -> stored().known().equals(a.pool.known()));
					assertThat(Files.size(path)).isLessThan(3 * size);
				}
			}
		}
	}

	private void addContainers(int count) {
		this.containers.restore(B,
				IntStream.range(0, count).mapToObj((i) -> IndexFixtures.entry("many" + i, "b", "web" + i)).toList(),
				ContainerEntry::id);
	}

	private StoredHosts stored() throws IOException {
		return StoredHosts.decode(file().read());
	}

	private SealedFile file() {
		return new SealedFile(new DurableFile(this.folder.resolve("other-hosts")), TestMembers.SECRET);
	}

	private OtherHostsFile open(TestNode node) {
		this.containers = IndexFixtures.containers("a");
		this.resources = IndexFixtures.resources("a");
		this.ownCopies.clear();
		OtherHostsFile file = new OtherHostsFile(node.nodes, node.pool, this.containers, this.resources, this.ownCopies,
				file());
		file.start();
		return file;
	}

}
