package com.deblox.dockermod.features.charts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * What a history keeps, and who sees it.
 */
class HostHistoryTests {

	private final TestClock clock = new TestClock();

	private final long now = Series.stepOf(this.clock.instant());

	private final HostHistory history = new HostHistory();

	private final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("node1");

	private final Marker marker = new Marker(this.history, (id) -> null, IndexFixtures.index(this.containers), () -> {
	});

	@ParameterizedTest
	@CsvSource({ "token, 1, 1", "user/ann/, 1, 1", "user/bob/, 0, 0", "viewer/bob/, 0, 1", "user/~ann//ann/shop, 1, 1",
			"user/~ann//ann/blog, 0, 0" })
	void describeHonoursRights(String caller, int containers, int marks) {
		Tracked web = Tracked.of("c1", "web", "ann", "shop");
		this.history.put(web, this.now, this.now, 1, 1);
		this.history.add(new Mark(this.clock.instant(), "started", web, null));
		JsonNode seen = this.history.describe(this.now, Caller.parse(caller), null);
		assertThat(seen.path("containers")).hasSize(containers);
		assertThat(seen.path("marks")).hasSize(marks);
		assertThat(seen.path("omitted").asInt()).isZero();
	}

	@Slow
	@Test
	void floodOfSmallContainersStaysWithinBoundAndKeepsLargeOne() {
		for (int i = 0; i < HostHistory.MOST_CONTAINERS + 20; i++) {
			this.history.prepare(this.now, Set.of("c" + i));
			this.history.put(Tracked.of("c" + i, "job", null, null), this.now, this.now, 1, (i == 0) ? 9000 : 10);
		}
		JsonNode seen = this.history.describe(this.now, Caller.TOKEN, null);
		assertThat(seen.path("containers").path(0).path("containerId").asString()).isEqualTo("c0");
		assertThat(seen.path("containers").size() + seen.path("omitted").asInt())
			.isEqualTo(HostHistory.MOST_CONTAINERS);
	}

	@Test
	void marksTellWhyContainerStarted() {
		life("c1", "web", Map.of(), "create", "start", "oom", "start");
		life("c2", "0123456789ab_shop-web-1", Map.of(Labels.PROJECT, "shop"), "create", "start");
		life("c3", "web", Map.of(Labels.REPLACES, "{}"), "create", "start");
		life("c3", "web.dockermod-moved", Map.of(), "rename");
		life("c4", "dockermod-helper-0123456789ab-source", Map.of(), "create", "start");
		this.containers.put("c5", new ContainerEntry("c5", new NodeName("node1"), List.of("db.dockermod-moved"),
				"busybox", "exited", Map.of(), 1, List.of()));
		life("c6", "db", Map.of(), "create", "start");
		assertThat(marks()).containsExactly("web started", "web out-of-memory", "web restarted", "shop-web-1 deployed",
				"web updated", "web moved-away", "db moved");
	}

	@Test
	void marksWhenDeployIsRolledBackNameOnlyItsContainers() {
		String first = "a".repeat(32);
		life("c1", "0123456789ab_web-1", Map.of(Labels.PROJECT, "shop", "dockermod.request", first), "create", "start");
		life("c2", "0123456789ab_web-2", Map.of(Labels.PROJECT, "shop", "dockermod.request", "b".repeat(32)), "create",
				"start", "destroy");
		assertThat(marks()).containsExactly("web-1 deployed", "web-2 deployed", "web-2 deploy-failed");
		life("c0", "web-1", Map.of("oldName", "/web-1.old-" + first.substring(0, 12)), "rename");
		assertThat(marks()).containsOnlyOnce("web-1 deploy-failed", "web-2 deploy-failed");
	}

	@Test
	void restartLoopDisplacesOnlyItsOwnMarks() {
		life("c1", "web", Map.of(), "create", "start");
		IntStream.range(0, HostHistory.MOST_MARKS).forEach((i) -> life("c2", "loop", Map.of(), "start"));
		assertThat(marks()).startsWith("web started").hasSize(HostHistory.MOST_MARKS_OF_ONE + 1);
	}

	@Test
	void filterWhenSwitchedOffNamesSetting() {
		FakeEngine daemon = new FakeEngine("node1");
		EngineResponse response = new ChartsFilter(new NodeName("node1"), null, mock(PresentLoad.class), this.clock)
			.execute(Requests.request("GET", ChartsFilter.HISTORY), daemon);
		assertThat(response.readBody()).asString()
			.contains("node1 does not keep its last hour", "dockermod.history.enabled");
	}

	private void life(String id, String name, Map<String, String> labels, String... actions) {
		Map<String, String> attributes = new HashMap<>(labels);
		attributes.put("name", name);
		for (String action : actions) {
			this.marker.event(new DaemonEvent("container", action, id, attributes, this.clock.instant()));
		}
		this.marker.run();
	}

	private List<String> marks() {
		return this.history.describe(this.now, Caller.TOKEN, null)
			.path("marks")
			.valueStream()
			.map((mark) -> mark.path("name").asString() + " " + mark.path("kind").asString())
			.toList();
	}

}
