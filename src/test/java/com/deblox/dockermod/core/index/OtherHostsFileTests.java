package com.deblox.dockermod.core.index;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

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

	private OtherHostsFile open(TestNode node) {
		this.containers = IndexFixtures.containers("a");
		this.resources = IndexFixtures.resources("a");
		this.ownCopies.clear();
		OtherHostsFile file = new OtherHostsFile(node.nodes, node.pool, this.containers, this.resources, this.ownCopies,
				new SealedFile(new DurableFile(this.folder.resolve("other-hosts")), TestMembers.SECRET));
		file.start();
		return file;
	}

}
