package com.deblox.dockermod.core.provisioning;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(SharedCluster.class)
class NetworkSupplyTests {

	private static final String SHOW = "GET /networks/net";

	private static final String MAKE = "POST /networks/create";

	private static final String CREATE = "POST /containers/create";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	NetworkSupplyTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@Test
	void createWhenNodeLacksTheNetworkCopiesItFirst() {
		has(this.cluster.dockerA, true, 201);
		has(this.cluster.dockerB, false, 201);
		assertThat(create("net", null).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).containsExactly(SHOW, MAKE, CREATE);
		EngineRequest make = this.cluster.nodeB.engine.asked.get(1);
		assertThat(new String(Objects.requireNonNull(make.body()), StandardCharsets.UTF_8))
			.isEqualTo("{\"Name\":\"net\",\"Driver\":\"bridge\",\"Labels\":{\"l\":\"1\"},\"CheckDuplicate\":true}");
	}

	@Test
	void createWhenTheNameBeginsTheIdOfAnotherNetworkCopiesItAllTheSame() {
		for (FakeDocker docker : List.of(this.cluster.dockerA, this.cluster.dockerB)) {
			String shown = docker.equals(this.cluster.dockerA) ? "{\"Name\":\"db\",\"Id\":\"1\"}"
					: "{\"Name\":\"other\",\"Id\":\"db1\"}";
			docker.engine()
				.answers((request) -> request.path().toString().equals("/networks/db")
						? docker.engine().answer(200, shown) : answer(docker, request, false, 201));
		}
		this.cluster.networkUse().created("db", RoutingCluster.A);
		assertThat(create("db", null).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).containsSubsequence(MAKE, CREATE);
	}

	@Test
	void createWhenNodeHasTheNetworkAsksNoOtherNode() {
		has(this.cluster.dockerB, true, 201);
		assertThat(create("net", 5).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).containsOnlyOnce(SHOW).doesNotContain(MAKE);
		assertThat(this.cluster.dockerA.asked()).isEmpty();
	}

	@Test
	void createWhenNetworkIsPredefinedSendsNoRequest() {
		create("bridge", null);
		assertThat(this.cluster.dockerB.asked()).containsExactly(CREATE);
	}

	@Test
	void createWhenNoNodeHasTheNetworkLeavesItToTheDaemon() {
		this.cluster.dockers().forEach((docker) -> has(docker, false, 201));
		assertThat(create("net", null).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).containsExactly(SHOW, CREATE);
	}

	@Test
	void createWhenDaemonRefusesTheNetworkSaysWhy() {
		has(this.cluster.dockerA, true, 201);
		has(this.cluster.dockerB, false, 403);
		EngineException failure = ((NodeResponse.Failed) create("net", null)).failure();
		assertThat(failure.errorCode()).isEqualTo(ErrorCode.CONFLICT);
		assertThat(failure).hasMessage("The network net is not on b, and cannot be made there: no");
		assertThat(this.cluster.dockerB.asked()).as("the same, then with addresses of its own choice")
			.containsExactly(SHOW, MAKE, MAKE);
		assertThat(this.cluster.claimed.keySet()).as("the name is free").allMatch((key) -> key.startsWith("network/"));
	}

	@Test
	void createWhenNetworkAppearsAtTheSameMomentUsesIt() {
		has(this.cluster.dockerA, true, 201);
		boolean[] made = { false };
		this.cluster.dockerB.engine().answers((request) -> {
			if (request.path().toString().equals("/networks/create")) {
				made[0] = true;
			}
			return answer(this.cluster.dockerB, request, made[0], 409);
		});
		assertThat(create("net", null).status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).containsExactly(SHOW, MAKE, SHOW, CREATE);
	}

	@Test
	void specsCopyTheFieldsThatDefineTheNetwork() {
		JsonNode inspected = JsonMapper.shared().readTree("""
				{"Name":"net","Id":"1","Created":"x","Scope":"local","Driver":"bridge","EnableIPv6":false,
				"IPAM":{"Driver":"default","Config":[{"Subnet":"172.18.0.0/16"}]},"Internal":true,
				"Containers":{"c":{}},"Options":{"o":"1"},"Labels":{"l":"2"}}""");
		assertThat(NetworkSupply.specs(inspected)).hasSize(2).first().hasToString("""
				{"Name":"net","Driver":"bridge","EnableIPv6":false,"Internal":true,"Options":{"o":"1"},\
				"Labels":{"l":"2"},"IPAM":{"Driver":"default","Config":[{"Subnet":"172.18.0.0/16"}]},\
				"CheckDuplicate":true}""");
		assertThat(NetworkSupply.specs(inspected).getLast().has("IPAM")).isFalse();
	}

	private static void has(FakeDocker docker, boolean has, int made) {
		docker.engine().answers((request) -> answer(docker, request, has, made));
	}

	private static EngineResponse answer(FakeDocker docker, EngineRequest request, boolean has, int made) {
		return switch (request.path().toString()) {
			case "/networks/net" -> has
					? docker.engine()
						.answer(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Driver\":\"bridge\",\"Labels\":{\"l\":\"1\"}}")
					: docker.engine().answer(404, "{\"message\":\"network net not found\"}");
			case "/networks/create" -> docker.engine().answer(made, "{\"message\":\"no\"}");
			default -> docker.execute(request);
		};
	}

	private NodeResponse create(String network, @Nullable Integer instances) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putObject("HostConfig").put("NetworkMode", network);
		List<NodeResponse> answers = this.creator
			.create(new CreateOrder(spec, null, instances, PullPolicy.NEVER, RoutingCluster.B, null, Requests.ORIGIN));
		return answers.getFirst();
	}

}
