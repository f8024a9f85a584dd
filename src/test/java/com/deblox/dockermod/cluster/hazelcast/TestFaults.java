package com.deblox.dockermod.cluster.hazelcast;

import java.util.Objects;
import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.nio.NioNetworking;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.server.tcp.TcpServer;

import org.springframework.test.util.ReflectionTestUtils;

import static org.awaitility.Awaitility.await;

/**
 * Puts real members into the states that a pause leaves behind.
 */
public final class TestFaults {

	private TestFaults() {
	}

	/** Hazelcast then neither merges by itself, nor loses a member on a busy machine. */
	public static void onlyForcedChanges(Config config) {
		config.setProperty("hazelcast.merge.first.run.delay.seconds", "3600");
		config.setProperty("hazelcast.max.no.heartbeat.seconds", "300");
	}

	/** Lets the oldest member remove another one, as after its silence. */
	public static void throwOut(HazelcastInstance oldest, HazelcastInstance other) {
		Node node = LocalMember.nodeOf(oldest);
		node.getClusterService()
			.suspectMember(node.getClusterService().getMember(other.getCluster().getLocalMember().getAddress()),
					"the test", true);
	}

	/**
	 * Sends the next heartbeats now. By the answer, a member learns that it was removed.
	 */
	public static void sendHeartbeats(HazelcastInstance member) {
		Node node = LocalMember.nodeOf(member);
		// a closed connection ends only when its selectors wake up, which takes up to 5 s
		NioNetworking network = (NioNetworking) ((TcpServer) node.getServer()).getNetworking();
		Stream.of(network.getInputThreads(), network.getOutputThreads())
			.filter(Objects::nonNull)
			.flatMap(Stream::of)
			.filter(Objects::nonNull)
			.forEach((thread) -> thread.getSelector().wakeup());
		ReflectionTestUtils.invokeMethod(node.getClusterService().getClusterHeartbeatManager(), "heartbeat");
	}

	public static void takePromotionPermit(HazelcastInstance member) {
		await().until(partitions(member).getMigrationManager()::acquirePromotionPermit);
	}

	/** No merge of the member proceeds while this runs. */
	public static void withMergesBlocked(HazelcastInstance member, Runnable work) {
		LocalMember.nodeOf(member).hazelcastInstance.getLifecycleService().runUnderLifecycleLock(work);
	}

	static InternalPartitionServiceImpl partitions(HazelcastInstance member) {
		return (InternalPartitionServiceImpl) LocalMember.nodeOf(member).getPartitionService();
	}

}
