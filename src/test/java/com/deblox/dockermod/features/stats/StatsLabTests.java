package com.deblox.dockermod.features.stats;

import com.deblox.dockermod.core.streams.AbstractStreamsLabTests;
import com.deblox.dockermod.core.streams.TestSocket;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabNode;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The stats of a container and a host, through another node.
 */
class StatsLabTests extends AbstractStreamsLabTests {

	private static final String DAEMON_STREAMS = "dockermod_engine_streams_open";

	private static final String CLIENT_STREAMS = "dockermod_page_streams_open";

	@Test
	void statsAreMeasuredOnlyWhileSomebodyLooks() {
		String id = run("node2", "busy", "while :; do :; done");
		awaitGauge(node2, DAEMON_STREAMS, 0);
		try (TestSocket page = open(node1, "/cluster/stats?container=busy&node=node3")) {
			JsonNode stats = page.next("containerId");
			assertThat(stats.path("containerId").asString()).isEqualTo(id);
			assertThat(stats.path("cpu").asDouble()).isPositive();
			assertThat(page.next("memoryTotal").path("dockerInstance").asString()).isEqualTo("node3");
			awaitGauge(node2, DAEMON_STREAMS, 1);
		}
		awaitGauge(node1, CLIENT_STREAMS, 0);
		awaitGauge(node2, DAEMON_STREAMS, 0);
	}

	private static void awaitGauge(LabNode node, String name, int value) {
		await(30).untilAsserted(() -> assertThat(gauge(node, name)).as("%s of %s", name, node.name()).isEqualTo(value));
	}

	private static double gauge(LabNode node, String name) {
		String line = Http
			.send("GET", node.uri() + "/actuator/prometheus", null, "Authorization", "Bearer " + lab.metricsToken())
			.text()
			.lines()
			.filter((each) -> each.startsWith(name))
			.findFirst()
			.orElseThrow();
		return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
	}

}
