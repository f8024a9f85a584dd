package com.deblox.dockermod.features.stats;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Scanner;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.streams.SilentStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class StatsFilterTests {

	private static final NodeName NODE = new NodeName("node1");

	private static final byte[] STATS = Requests.bytes("""
			{"cpu_stats":{"system_cpu_usage":3000,"online_cpus":2,"cpu_usage":{"total_usage":500}},\
			"precpu_stats":{"system_cpu_usage":1000,"cpu_usage":{"total_usage":0}},\
			"memory_stats":{"usage":1000,"limit":5000,"stats":{"inactive_file":300}},\
			"networks":{"eth0":{"rx_bytes":5},"eth1":{"rx_bytes":7}},\
			"blkio_stats":{"io_service_bytes_recursive":[{"op":"Read","value":1},{"op":"Write","value":5}]}}
			""");

	private final FakeEngine daemon = new FakeEngine("node1");

	private final Engine engine = new StatsFilter(this.daemon, NODE).before(this.daemon);

	@Test
	void statsAreMeasuredOnceForAllAndOnlyWhileSomebodyLooks() throws IOException {
		SilentStream silence = new SilentStream();
		this.daemon.answers((request) -> new EngineResponse(NODE, 200, Map.of(),
				new SequenceInputStream(new ByteArrayInputStream(STATS), silence), silence::close));
		DockerPath path = StatsFilter.STATS.with("containers", "id1");
		try (EngineResponse one = this.engine.execute(Requests.request("GET", path));
				EngineResponse other = this.engine.execute(Requests.request("GET", path.with("load", 1)))) {
			JsonNode stats = first(one.body());
			assertThat(stats.path("cpu").asDouble()).isEqualTo(50.0);
			assertThat(stats.path("memory").asLong()).isEqualTo(700);
			assertThat(stats.path("received").asLong()).isEqualTo(12);
			assertThat(stats.path("written").asLong()).isEqualTo(5);
			assertThat(first(other.body()).path("containerId").asString()).isEqualTo("id1");
			assertThat(this.daemon.asked).hasSize(1);
			assertThat(silence.isClosed()).isFalse();
		}
		await().until(silence::isClosed);
	}

	@Slow
	@Test
	void statsHaveLoadOfHost() throws IOException {
		try (EngineResponse load = this.engine.execute(Requests.request("GET", StatsFilter.STATS.with("load", 1)))) {
			JsonNode stats = first(load.body());
			assertThat(stats.path("memory").asLong()).isPositive().isLessThan(stats.path("memoryTotal").asLong());
			assertThat(stats.path("cpu").asDouble()).isBetween(0.0, 100.0);
		}
	}

	private static JsonNode first(InputStream body) throws IOException {
		Scanner lines = new Scanner(body, StandardCharsets.UTF_8);
		return JsonMapper.shared().readTree(lines.nextLine());
	}

}
