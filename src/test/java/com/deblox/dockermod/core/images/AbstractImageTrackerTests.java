package com.deblox.dockermod.core.images;

import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node that tracks the tags of a fake daemon, which has {@code web:1}. */
abstract class AbstractImageTrackerTests {

	static final NodeName SELF = new NodeName("node1");

	static final NodeName OTHER = new NodeName("node2");

	private static TestNode node;

	@TempDir
	Path folder;

	final FakeImages images = new FakeImages(SELF);

	final AtomicLong time = new AtomicLong(1000);

	final Set<NodeName> lost = new HashSet<>();

	final Map<NodeName, String> platforms = new HashMap<>();

	ShardedMap<ImageTag> map;

	ImageIndex index;

	ImageTracker tracker;

	ImageTagFilter filter;

	Engine engine;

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
		this.map = ShardFixtures.alone("node1", ImageTag::node);
		this.index = new ImageIndex(this.map, this.lost::contains, (node) -> this.platforms.getOrDefault(node, ""));
		ImageIdFilter ids = new ImageIdFilter(this.map, () -> false);
		this.tracker = tracker(ids);
		this.filter = new ImageTagFilter(SELF, this.index, this.tracker);
		this.engine = this.filter.before(ids.before(this.images));
		this.images.tag("web:1", "one");
		this.tracker.reconcile();
		// the event of this first write must not arrive after the writes of a test
		ImageTag own = Objects.requireNonNull(this.map.get("web:1 node1"));
		List.of(own.pushed(), own).forEach(this::put);
	}

	ImageTracker tracker(ImageIdFilter ids) {
		OwnTags tags = new OwnTags(SELF, this.map, new DurableFile(this.folder.resolve("tags")));
		return new ImageTracker(new DaemonImages(this.images, SELF, Clock.systemUTC(), () -> true), SELF, node.identity,
				tags, this.index, ids, this.time::get);
	}

	void putOther(String tag, String image, long changed) {
		put(new ImageTag(tag, OTHER, FakeImages.content(image), image, true, changed, false));
	}

	void put(ImageTag entry) {
		this.map.put(entry.key(), entry);
	}

	int copy(String tag, String image) {
		int colon = tag.indexOf(':');
		return this.engine
			.execute(
					Requests
						.request("POST", DockerPath.parse("/images/" + image + "/tag?repo=" + tag.substring(0, colon)
								+ "&tag=" + tag.substring(colon + 1)))
						.withHeader(ImageTagFilter.COPY, "1"))
			.status();
	}

	int status(String method, String path) {
		return this.engine.execute(Requests.request(method, DockerPath.parse(path))).status();
	}

}
