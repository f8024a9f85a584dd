package com.deblox.dockermod.cluster.peer;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class PeerRequestHandlerTests {

	private static final EngineRequest REQUEST = Requests.post("containers", "create").withBody(new byte[] { 1 });

	private static final AtomicBoolean ran = new AtomicBoolean();

	private static TestNode node;

	private static HazelcastInstance peer;

	@BeforeAll
	static void startMembers() {
		node = TestNode.start("a", null);
		peer = TestMembers.start("b", node.hazelcast);
	}

	@AfterAll
	static void stopMembers() {
		peer.getLifecycleService().terminate();
		node.close();
	}

	@BeforeEach
	void reset() {
		node.engine.asked.clear();
	}

	@Test
	void handleRunsTheRequestOnTheOwnEngine() throws Exception {
		assertThat(send(new PeerTask(new NodeName("a"), REQUEST)).status()).isEqualTo(204);
		assertThat(node.engine.asked).hasSize(1);
		assertThat(node.engine.asked.getFirst().node()).isNull();
	}

	@Test
	void handleWhenTargetIsAnotherNodeRefuses() throws Exception {
		EngineException refusal = refusal(new PeerTask(new NodeName("b"), REQUEST));
		assertThat(refusal.errorCode()).isEqualTo(ErrorCode.NODE_LOST);
		assertThat(refusal).hasMessage("The request for b reached a, which has the former address of b now: try again");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/", "/../secrets", "/%zz" })
	void handleWhenPathIsInvalidRefuses(String path) throws Exception {
		PeerTask task = new PeerTask("a", "GET", path, Map.of(), null, "token", "id", new TimeLeft(1000, -1));
		assertThat(refusal(task).errorCode()).isEqualTo(ErrorCode.FORBIDDEN);
	}

	@Test
	void callWhenNodeIsStartingRefuses() throws Exception {
		PeerReply reply = node.hazelcast.getExecutorService(PeerExecutor.QUICK.executorName())
			.submitToMember(new PeerTask(new NodeName("b"), REQUEST), peer.getCluster().getLocalMember())
			.get();
		assertThat(failure(reply).errorCode()).isEqualTo(ErrorCode.NODE_LOST);
	}

	@Test
	void submitWhenClassIsForeignDoesNotDeserializeIt() {
		Callable<String> foreign = new Foreign();
		assertThatExceptionOfType(ExecutionException.class)
			.isThrownBy(() -> peer.getExecutorService(PeerExecutor.QUICK.executorName())
				.submitToMember(foreign, memberOfNode())
				.get())
			.havingRootCause()
			.withMessageContaining("Foreign");
		assertThat(ran).isFalse();
	}

	@Slow
	@Test
	void connectWhenMemberIsAClientFails() {
		ClientConfig config = new ClientConfig();
		config.setClusterName(node.hazelcast.getConfig().getClusterName());
		config.setProperty("hazelcast.logging.type", "slf4j");
		config.getNetworkConfig()
			.setConnectionTimeout(300)
			.addAddress("127.0.0.1:" + memberOfNode().getAddress().getPort());
		config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(1);
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> HazelcastClient.newHazelcastClient(config));
	}

	private static Member memberOfNode() {
		return node.hazelcast.getCluster().getLocalMember();
	}

	private static PeerReply send(PeerTask task) throws Exception {
		return peer.getExecutorService(PeerExecutor.QUICK.executorName()).submitToMember(task, memberOfNode()).get();
	}

	private static EngineException refusal(PeerTask task) throws Exception {
		EngineException failure = failure(send(task));
		assertThat(node.engine.asked).as("the engine got no request").isEmpty();
		return failure;
	}

	private static EngineException failure(PeerReply reply) {
		return catchThrowableOfType(EngineException.class, () -> reply.toResponse(new NodeName("a")));
	}

	private static final class Foreign implements Callable<String>, java.io.Serializable {

		@Override
		public String call() {
			ran.set(true);
			return "ran";
		}

	}

}
