package com.deblox.dockermod.cluster.membership;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.discovery.MemberList;
import com.hazelcast.config.Config;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.InternalPartitionService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Nodes that each started alone, and then find each other.
 */
@Slow
class StartedApartTests {

	private static final List<String> NAMES = List.of("a", "b", "c");

	private final List<String> addresses = new CopyOnWriteArrayList<>();

	private final List<TestNode> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach(TestNode::close);
	}

	@Test
	void startWhenNodesAreApartMergesThemLater() {
		NAMES.forEach((name) -> this.nodes.add(TestNode.start(name, null, this::configureMembers)));
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.nodes.all()).hasSize(1));
		this.nodes.forEach((node) -> this.addresses
			.add("127.0.0.1:" + node.hazelcast.getCluster().getLocalMember().getAddress().getPort()));
		for (TestNode node : this.nodes) {
			await().until(() -> NAMES.stream().allMatch((name) -> node.sees(name, NodeState.UP)));
		}
	}

	@Test
	void memberThatMergesAcknowledgesTheBackupsOfTheOthers() {
		TestNode returning = TestNode.start("a", null, this::configureMembers, StartedApartTests::failWithoutBackups);
		this.nodes.add(returning);
		try (TestNode _ = TestNode.start("former", returning)) {
			await().until(returning.hazelcast.getPartitionService()::isClusterSafe);
			IntStream.range(0, 500).forEach((key) -> returning.hazelcast.getMap("names").set(key, ""));
		}
		await().until(() -> returning.sees("former", NodeState.LOST));
		TestNode other = TestNode.start("b", null, StartedApartTests::failWithoutBackups);
		this.nodes.addAll(List.of(other, TestNode.start("c", other)));
		this.addresses.add("127.0.0.1:" + other.hazelcast.getCluster().getLocalMember().getAddress().getPort());
		await().until(() -> other.sees("a", NodeState.UP) && returning.sees("c", NodeState.UP));
		// isClusterSafe would compare the backups, and so repair them
		InternalPartitionService partitions = ((HazelcastInstanceProxy) other.hazelcast).getOriginal().node
			.getPartitionService();
		await().until(() -> partitions.getMemberPartitionsMap().size() == 3 && !partitions.hasOnGoingMigration());
		IntStream.range(0, 50).forEach((key) -> other.hazelcast.getMap("names").set(key, "new"));
		assertThat(returning.hazelcast.getMap("names").values()).hasSize(50);
	}

	private static void failWithoutBackups(Config config) {
		config.setProperty("hazelcast.operation.fail.on.indeterminate.state", "true");
	}

	/** The addresses are known only when all nodes have started. */
	private void configureMembers(Config config) {
		TcpIpConfig list = new MemberList(new TcpIpConfig().setConnectionTimeoutSeconds(2), List.of(),
				() -> this.addresses, InetAddress::getAllByName, UnaryOperator.identity());
		config.getAdvancedNetworkConfig().getJoin().setTcpIpConfig(list);
	}

}
