package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HexFormat;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.transport.RecordingProxy;
import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.fail;

/**
 * Attacks on the port between the nodes, without the secret.
 */
@Slow
class MemberPortTests {

	private TestNode a;

	private TestNode b;

	@BeforeEach
	void start() {
		this.a = TestNode.start("a", null);
		this.b = TestNode.start("b", this.a);
	}

	@AfterEach
	void stop() {
		this.b.close();
		this.a.close();
	}

	@Test
	void joinWhenSecretIsUnknownFails() {
		Config config = Stranger.config()
			.setClusterName(this.a.hazelcast.getConfig().getClusterName())
			.setProperty("hazelcast.max.join.seconds", "5");
		Address address = member(this.a).getAddress();
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getTcpIpConfig()
			.setEnabled(true)
			.addMember(address.getHost() + ":" + address.getPort());
		assertThatIllegalStateException().isThrownBy(() -> {
			HazelcastInstance stranger = Hazelcast.newHazelcastInstance(config);
			stranger.getLifecycleService().terminate();
		});
		assertThat(this.a.hazelcast.getCluster().getMembers()).hasSize(2);
	}

	/**
	 * With such a connection an attacker could read and change the shared maps, receive
	 * the member's requests, and split the cluster.
	 */
	@Test
	void connectWhenMemberIsImpersonatedFails() throws InterruptedException {
		this.b.engine.answers(200, "from b");
		try (Stranger stranger = Stranger.impersonating(member(this.b))) {
			assertThat(stranger.connect(member(this.a))).isNull();
			assertThat(this.a.engineOf("b").execute(Requests.request("GET", DockerPath.of("info"))).readBody(100))
				.asString()
				.isEqualTo("from b");
			assertThat(this.a.hazelcast.getCluster().getMembers()).hasSize(2);
		}
	}

	@Test
	void readWhenPacketClaimsTwoGigabytesKeepsNodeRunning() throws IOException {
		Address address = member(this.a).getAddress();
		try (Socket socket = new Socket(InetAddress.getByName(address.getHost()), address.getPort())) {
			socket.setSoTimeout(10_000);
			socket.getOutputStream().write(HexFormat.of().parseHex("485a43040040ffffffff7ffffff0"));
			untilClosed(socket);
		}
		assertThat(this.a.hazelcast.getLifecycleService().isRunning()).isTrue();
	}

	@Test
	void executeWhenNetworkIsRecordedRevealsNothing() throws IOException {
		try (RecordingProxy proxy = new RecordingProxy(member(this.a).getAddress().getPort());
				TestNode c = TestNode.start("c", this.a, (config) -> config.getAdvancedNetworkConfig()
					.getJoin()
					.setTcpIpConfig(
							new TcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + proxy.address().getPort())))) {
			this.a.engine.answers(200, "ANSWER=hunter3");
			assertThat(c.engineOf("a")
				.execute(Requests.post("containers", "create").withBody("PASSWORD=hunter2".getBytes(UTF_8)))
				.readBody(100)).asString().isEqualTo("ANSWER=hunter3");
			assertThat(proxy.recorded()).hasSizeGreaterThan(1000)
				.doesNotContain("hunter")
				.doesNotContain("containers")
				.doesNotContain("hazelcast");
		}
	}

	private static void untilClosed(Socket socket) {
		try {
			socket.getInputStream().readAllBytes();
		}
		catch (SocketTimeoutException ex) {
			fail("The node waits for the rest", ex);
		}
		catch (IOException ex) {
			// the node did not read all that was sent
		}
	}

	private static Member member(TestNode node) {
		return node.hazelcast.getCluster().getLocalMember();
	}

}
