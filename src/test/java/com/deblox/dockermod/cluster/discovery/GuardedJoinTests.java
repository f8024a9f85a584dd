package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.settings.TemporaryStartException;
import com.deblox.dockermod.cluster.membership.Stranger;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.transport.MemberConnections;
import com.deblox.dockermod.cluster.transport.RefusedConnections;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

@ExtendWith(OutputCaptureExtension.class)
class GuardedJoinTests {

	@Test
	void startWhenGenerationDiffersThrows() {
		HazelcastInstance old = Hazelcast.newHazelcastInstance(Stranger.config());
		try {
			assertThatExceptionOfType(TemporaryStartException.class)
				.isThrownBy(() -> startRefused("young", old, TestMembers.SECRET))
				.withMessageMatching(
						"This node was not let into the cluster: The node at \\[127\\.0\\.0\\.1]:\\d+ speaks wire generation 1, and this node 2: "
								+ "they do not mix\\. Stop all nodes, then start them all with one version; see docs/operate/upgrade\\.md");
			assertThat(old.getCluster().getMembers()).hasSize(1);
		}
		finally {
			old.getLifecycleService().terminate();
		}
	}

	@Slow
	@Test
	void startWhenSecretDiffersThrows(CapturedOutput output) {
		HazelcastInstance member = TestMembers.start("a", null);
		try {
			assertThatExceptionOfType(TemporaryStartException.class)
				.isThrownBy(() -> startRefused("b", member, new ClusterSecret("another secret, by mistake")))
				.withMessageMatching(
						"This node was not let into the cluster: The node at \\[127\\.0\\.0\\.1]:\\d+ has another secret than this node: "
								+ "give both the same dockermod\\.security\\.secret");
			assertThat(output)
				.contains("The connection with 127.0.0.1 is refused: it has another secret than this node");
		}
		finally {
			member.getLifecycleService().terminate();
		}
	}

	/** After a power cut all hosts start at once, also one that missed a new secret. */
	@Slow
	@Test
	void startWhenMinorityHasAnotherSecretStartsCluster() throws Exception {
		HazelcastInstance other = TestMembers.start("other", null, new ClusterSecret("the secret of last year"));
		List<Integer> ports = List.of(other.getCluster().getLocalMember().getAddress().getPort(), TestPorts.reserve(),
				TestPorts.reserve());
		try (ExecutorService both = Executors.newVirtualThreadPerTaskExecutor()) {
			Future<HazelcastInstance> a = both.submit(() -> TestMembers.start("a", ports.get(1), ports,
					TestMembers.SECRET, GuardedJoinTests::searchBriefly));
			Future<HazelcastInstance> b = both.submit(() -> TestMembers.start("b", ports.get(2), ports,
					TestMembers.SECRET, GuardedJoinTests::searchBriefly));
			await().untilAsserted(() -> assertThat(a.get().getCluster().getMembers()).hasSize(2));
			a.get().getLifecycleService().terminate();
			b.get().getLifecycleService().terminate();
		}
		finally {
			other.getLifecycleService().terminate();
		}
	}

	@Slow
	@Test
	void startWhenAddressIsSilentStartsCluster() throws IOException {
		try (ServerSocket silent = new ServerSocket(TestPorts.reserve(), 50, InetAddress.getLoopbackAddress());
				DeadlineWatch watch = new DeadlineWatch()) {
			DeadlineWatch hasty = mock();
			given(hasty.watch(any(), any()))
				.will((call) -> watch.watch(Deadline.in(Duration.ofMillis(200)), call.getArgument(1)));
			HazelcastInstance member = TestMembers.start(
					new GuardedJoin(new MemberConnections(TestMembers.SECRET, hasty, new RefusedConnections(),
							Clock.systemUTC())),
					TestMembers.config("a", 0, List.of(silent.getLocalPort()), TestMembers.SECRET), TestMembers.SECRET);
			assertThat(member.getCluster().getMembers()).hasSize(1);
			member.getLifecycleService().terminate();
		}
	}

	/**
	 * The member has time for one search, after which it could start a second cluster.
	 */
	private static void startRefused(String name, HazelcastInstance seed, ClusterSecret secret) {
		TestMembers.start(new GuardedJoin(TestMembers.connections(secret), Duration.ofMillis(1200)),
				TestMembers.config(name, 0, TestMembers.portOf(seed), secret, GuardedJoinTests::searchBriefly), secret);
	}

	/** Hazelcast repeats a search that was too short. */
	private static void searchBriefly(Config config) {
		config.getAdvancedNetworkConfig().getJoin().getTcpIpConfig().setConnectionTimeoutSeconds(1);
	}

}
