package com.deblox.dockermod.frontends.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the members are asked, and their clocks compared.
 */
@EnabledOnOs(OS.LINUX)
class ClusterCheckTests {

	private static HazelcastInstance hazelcast;

	/** Listens at the address of a member, and joins no cluster. */
	private static ServerSocket alone;

	@BeforeAll
	static void start() throws IOException {
		alone = new ServerSocket(TestPorts.reserve(), 50, InetAddress.getByName("127.0.0.2"));
		Config config = new Config("doctor").setProperty("hazelcast.logging.type", "none")
			.setProperty("hazelcast.phone.home.enabled", "false");
		config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
		config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		config.getMemberAttributeConfig().setAttribute("dockermod.node", "node1");
		config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new NodeReport.Serializer())
			.addSerializer(new NodeReport.Task.Serializer());
		config.addExecutorConfig(ClusterCheck.executor());
		TestTasks.configure(config);
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getTcpIpConfig()
			.setEnabled(true)
			.setMembers(
					List.of("127.0.0.1", "127.0.0.2:" + alone.getLocalPort(), "127.0.0.3:1", "10.0.0.1-9", "node7"));
		hazelcast = Hazelcast.newHazelcastInstance(config);
	}

	@AfterAll
	static void stop() throws IOException {
		hazelcast.shutdown();
		alone.close();
	}

	private static ClusterReport examine() {
		return new ClusterCheck(new NodeName("node1"), List::of, Map::of, List::of, hazelcast, Clock.systemUTC())
			.report();
	}

	private static NodeReport checkup(Instant clock, Duration busy) {
		return new NodeReport("node1", "127.0.0.1:5701", "2.0.0", "", "", clock, busy, Map.of("a", "b"),
				List.of("sentence"), Map.of("node2", "10.0.0.2:5700 (no)"), true, Map.of(), List.of(), Map.of(), "",
				FirewallKind.NFTABLES, "no compose");
	}

	@Test
	void checkWhenClockIsAheadMeasuresDifference() {
		TestTasks.handlers(hazelcast).register(NodeReport.Task.Reporter.class, () -> {
			long start = System.nanoTime();
			PortProbe.failures(Map.of("nobody", "127.0.0.1:1"));
			return checkup(Instant.now().plusSeconds(60), Duration.ofNanos(System.nanoTime() - start));
		});
		ClusterReport told = examine();
		assertThat(told.silent()).isEmpty();
		ClusterReport.Answer answer = told.answers().getFirst();
		assertThat(answer.ahead().minusSeconds(60).abs())
			.isLessThanOrEqualTo(answer.uncertain().plus(Diagnosis.CLOCKS));
		assertThat(Diagnosis.of(told)).extracting(Finding::check).contains("clock", "reach", "template");
	}

	@Test
	void checkWhenConfiguredAddressHasNoMemberSaysWhetherItListens() {
		Map<String, String> strangers = ClusterCheck.missingMembers(hazelcast);
		assertThat(strangers).containsOnlyKeys("127.0.0.2:" + alone.getLocalPort(), "127.0.0.3:1")
			.containsEntry("127.0.0.2:" + alone.getLocalPort(), "");
		assertThat(strangers.get("127.0.0.3:1")).contains("refused");
	}

	@Test
	void checkWhenMemberIsStartingSaysSo() {
		TestTasks.remove(hazelcast, NodeReport.Task.Reporter.class, "");
		assertThat(examine().silent()).containsExactly(Map.entry("node1", "it is starting"));
	}

	@Test
	void reportWhenSerializedStaysEqual() {
		NodeReport checkup = checkup(Instant.ofEpochMilli(1795834800123L), Duration.ofMillis(7));
		TestTasks.handlers(hazelcast).register(NodeReport.Task.Reporter.class, () -> checkup);
		hazelcast.getMap("any").put("key", checkup);
		assertThat(hazelcast.getMap("any").get("key")).isEqualTo(checkup);
		assertThat(examine().answers().getFirst().report()).isEqualTo(checkup);
	}

}
