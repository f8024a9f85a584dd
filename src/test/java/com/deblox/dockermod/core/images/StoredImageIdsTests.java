package com.deblox.dockermod.core.images;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Objects;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The id of an image outlasts the node that gave it, because a failover looks for it.
 */
class StoredImageIdsTests {

	private static final NodeName SELF = new NodeName("node1");

	@TempDir
	Path folder;

	private final FakeImages images = new FakeImages(SELF);

	@Test
	void reconcileWhenANodeRestartsAloneKeepsTheIdOfTheCluster() {
		this.images.tag("web:1", "one");
		try (TestNode node = TestNode.start("node1", null, ImageFixtures.onTheWire())) {
			ShardedMap<ImageTag> map = ShardFixtures.alone("node1", ImageTag::node);
			ImageTracker tracker = tracker(node, map);
			tracker.reconcile();
			ImageTag own = Objects.requireNonNull(map.get("web:1 node1"));
			ImageTag other = new ImageTag(own.tag(), new NodeName("node2"), own.content(), "first", true, 0, false);
			map.put(other.key(), other);
			tracker.reconcile();
			ShardedMap<ImageTag> empty = ShardFixtures.alone("node1", ImageTag::node);
			tracker(node, empty).reconcile();
			assertThat(empty.values()).map(ImageTag::id).containsExactly("first");
		}
	}

	private ImageTracker tracker(TestNode node, ShardedMap<ImageTag> map) {
		OwnTags tags = new OwnTags(SELF, map, new DurableFile(this.folder.resolve("tags")));
		ImageIndex index = new ImageIndex(map, (name) -> false, (name) -> "");
		return new ImageTracker(new DaemonImages(this.images, SELF, Clock.systemUTC(), () -> true), SELF, node.identity,
				tags, index, new ImageIdFilter(map, () -> true), () -> 1000);
	}

}
