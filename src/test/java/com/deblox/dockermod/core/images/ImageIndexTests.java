package com.deblox.dockermod.core.images;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ImageIndexTests {

	private static final NodeName ARM = new NodeName("arm");

	private static final NodeName ARM2 = new NodeName("arm2");

	private static final NodeName AMD = new NodeName("amd");

	private static TestNode node;

	private ShardedMap<ImageTag> map;

	private ImageIndex index;

	@BeforeAll
	static void startMember() {
		node = TestNode.start("node1", null, ImageFixtures.onTheWire());
	}

	@AfterAll
	static void stopMember() {
		node.close();
	}

	@BeforeEach
	void create() {
		Map<NodeName, String> platforms = Map.of(ARM, "linux/aarch64", ARM2, "linux/aarch64", AMD, "linux/x86_64");
		this.map = ShardFixtures.alone("node1", ImageTag::node);
		this.index = new ImageIndex(this.map, (node) -> false, (node) -> platforms.getOrDefault(node, ""));
	}

	@Test
	void missingWhenOnlyAnotherPlatformHasAnImageLeavesItOut() {
		built(AMD, "new", 2000);
		assertThat(this.index.missing(ARM, 10, false)).isEmpty();
		built(ARM2, "new", 2000);
		assertThat(this.index.missing(ARM, 10, false)).containsExactly("app:1");
	}

	@Test
	void outdatedWhenOnlyAnotherPlatformHasTheNewestImageLeavesItOut() {
		built(ARM, "old", 1000);
		built(AMD, "new", 2000);
		assertThat(this.index.outdated(ARM)).isEmpty();
		assertThat(this.index.outdated()).isEmpty();
		assertThat(this.index.isOutdated("app:1", ARM)).as("a create goes to the other host").isTrue();
		built(ARM2, "new", 2000);
		assertThat(this.index.outdated(ARM)).containsExactly("app:1");
		assertThat(this.index.outdated()).containsEntry("app:1", List.of(ARM));
	}

	@Test
	void holdersWhenTheLastPullGaveOnlyAPartOfTheImageAreThoseWithAllOfIt() {
		pulled("app:1", ARM, "whole", 1000);
		pulled("app:1", ARM2, "sha256:1", 2000);
		assertThat(this.index.holders("app:1")).as("it can be a newer image").containsExactly(ARM2);
		pulled("app@sha256:1", ARM, "sha256:1", 1000);
		assertThat(this.index.holders("app:1")).containsExactly(ARM);
		assertThat(this.index.outdated()).isEqualTo(Map.of("app:1", List.of(ARM2)));
	}

	@Test
	void holdersWhenAllHostsHaveTheContainerdStoreFindTheWholeImageByItsId() {
		this.map.put("app:1 arm", new ImageTag("app:1", ARM, "whole", "sha256:1", false, 1000, false));
		pulled("app:1", ARM2, "sha256:1", 2000);
		assertThat(this.index.holders("app:1")).containsExactly(ARM);
	}

	@Test
	void isOutdatedWhenAnotherPlatformHasPulledLastComparesWithTheOwnOne() {
		pulled("app:1", ARM, "old for arm", 1000);
		pulled("app:1", ARM2, "new for arm", 2000);
		pulled("app:1", AMD, "new for amd", 2001);
		assertThat(List.of(ARM, ARM2, AMD)).filteredOn((host) -> this.index.isOutdated("app:1", host))
			.containsExactly(ARM);
	}

	private void pulled(String tag, NodeName node, String content, long changed) {
		ImageTag entry = new ImageTag(tag, node, content, content, false, changed, false);
		this.map.put(entry.key(), entry);
	}

	private void built(NodeName node, String content, long changed) {
		ImageTag entry = new ImageTag("app:1", node, content, content, true, changed, false);
		this.map.put(entry.key(), entry);
	}

}
