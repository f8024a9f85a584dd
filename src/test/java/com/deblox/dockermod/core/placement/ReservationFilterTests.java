package com.deblox.dockermod.core.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ReservationFilter}. Each of the fake engines has 8192 bytes of memory.
 */
@ExtendWith(SharedCluster.class)
class ReservationFilterTests {

	private static final String HALF = "{\"MemoryReservation\":4096}";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	ReservationFilterTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@Test
	void candidatesWhenContainerDoesNotFitExcludesTheNode() {
		runs(this.cluster.dockerB, HALF, "{\"Memory\":9000}");
		assertThat(candidates("{\"MemoryReservation\":4097,\"Memory\":9000}").all()).containsExactly(RoutingCluster.A,
				RoutingCluster.C);
		assertThat(candidates(HALF).all()).hasSize(3);
	}

	/** People limit each container to more than it uses. */
	@ParameterizedTest
	@ValueSource(strings = { "{\"Memory\":9000}", "{\"NanoCpus\":1000000000}", "{\"Memory\":9000,\"NanoCpus\":1}" })
	void candidatesWhenContainersHaveLimitsHasAllNodes(String host) {
		this.cluster.dockers().forEach((docker) -> runs(docker, host, host, host));
		assertThat(candidates(host).all()).hasSize(3);
	}

	@Test
	void candidatesWhenNoNodeHasTheCpusSaysHowManyEachHas() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> candidates("{\"NanoCpus\":64500000000}"))
			.withMessageContaining("the container asks for 64.5 CPUs, and the node has ");
	}

	@Test
	void candidatesWhenAllNodesAreFullSaysHowMuchIsFree() {
		this.cluster.dockers().forEach((docker) -> runs(docker, "{\"MemoryReservation\":8192}"));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> candidates(HALF))
			.withMessageStartingWith("No node can take a new container. "
					+ "a: the container reserves 1 MiB of memory, and 0 of the node's 0 MiB are free; b: ")
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NO_NODE);
	}

	@Test
	void shortageShowsMebibytes() {
		long mebibyte = 1024 * 1024;
		MemoryReservation all = new MemoryReservation(2048 * mebibyte);
		assertThat(new MemoryReservation(512 * mebibyte).shortage(new MemoryReservation(512 * mebibyte - 1), all))
			.isEqualTo("the container reserves 512 MiB of memory, and 511 of the node's 2048 MiB are free");
		assertThat(new MemoryReservation(512 * mebibyte).shortage(new MemoryReservation(512 * mebibyte), all)).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"Memory\":0,\"MemoryReservation\":0,\"NanoCpus\":0}", "{\"Memory\":512}",
			"{\"CpuQuota\":50000,\"CpuPeriod\":100000}" })
	void candidatesWhenNothingIsReservedSendsNoRequest(String host) {
		assertThat(candidates(host).all()).hasSize(3);
		assertThat(this.cluster.asked()).isEmpty();
	}

	@Test
	void candidatesAsksOnlyTheNodesThatOtherFiltersLeave() {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putObject("HostConfig").put("MemoryReservation", 1);
		spec.putObject("Labels").put("com.docker.swarm.constraints", "[\"node==b\"]");
		this.cluster.placement
			.candidates(new CreateOrder(spec, null, null, PullPolicy.NEVER, null, null, Requests.ORIGIN));
		assertThat(this.cluster.dockerB.asked()).containsExactly("GET /containers/json");
		assertThat(this.cluster.dockerA.asked()).isEmpty();
		assertThat(this.cluster.dockerC.asked()).isEmpty();
	}

	@Test
	void candidatesAddsUpAHundredContainers() {
		List<String> hosts = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			hosts.add("{\"MemoryReservation\":80}");
		}
		runs(this.cluster.dockerA, hosts.toArray(String[]::new));
		assertThat(candidates("{\"MemoryReservation\":192}").all()).hasSize(3);
		assertThat(candidates("{\"MemoryReservation\":193}").all()).containsExactly(RoutingCluster.B, RoutingCluster.C);
	}

	@Test
	void candidatesWhenNodeDoesNotAnswerExcludesIt() {
		this.cluster.dockerA.engine()
			.answers((request) -> request.operation().isOnContainer()
					? this.cluster.nodeA.engine.answer(500, "{\"message\":\"no\"}")
					: this.cluster.nodeA.engine.answer(200, "[{\"Id\":\"x\"}]"));
		this.cluster.nodeC.engine.fails(ErrorCode.TIMEOUT);
		Candidates candidates = candidates(HALF);
		assertThat(candidates.all()).containsExactly(RoutingCluster.B);
		assertThat(candidates.refusals().values()).containsOnly("its free memory is not known: it did not answer");
	}

	@Test
	void candidatesIgnoresAContainerThatHasEnded() {
		this.cluster.dockerA.engine()
			.answers((request) -> request.operation().isOnContainer()
					? this.cluster.nodeA.engine.answer(404, "{\"message\":\"No such container: x\"}")
					: this.cluster.nodeA.engine.answer(200, "[{\"Id\":\"x\"}]"));
		assertThat(candidates("{\"MemoryReservation\":8192}").all()).hasSize(3);
	}

	@Test
	void createWhenOrderIsTooLargeFillsTheNodesAndSaysWhy() {
		runs(this.cluster.dockerB, HALF);
		List<NodeResponse> answers = this.creator.create(order(HALF, 7));
		assertThat(answers).extracting(NodeResponse::status).containsExactly(201, 201, 201, 201, 201, 503, 503);
		assertThat(this.cluster.dockerA.specs).hasSize(2);
		assertThat(this.cluster.dockerB.specs).hasSize(1);
		assertThat(this.cluster.dockerC.specs).hasSize(2);
		assertThat(((NodeResponse.Failed) answers.getLast()).failure())
			.hasMessageContaining("; b: the container reserves 1 MiB of memory");
	}

	@Test
	void createWhenOrderFitsSpreadsItEvenly() {
		this.creator.create(order("{\"MemoryReservation\":1}", 7));
		assertThat(this.cluster.dockers()).allSatisfy((docker) -> assertThat(docker.specs).hasSizeBetween(2, 3));
	}

	@Test
	void createCountsReservationsInFlight() throws Exception {
		CountDownLatch asked = new CountDownLatch(3);
		CountDownLatch go = new CountDownLatch(1);
		this.cluster.dockers()
			.forEach((docker) -> docker.engine()
				.answers((request) -> request.path().toString().equals("/containers/create")
						? late(docker, request, asked, go) : docker.execute(request)));
		CompletableFuture<List<NodeResponse>> first = CompletableFuture
			.supplyAsync(() -> this.creator.create(order("{\"MemoryReservation\":8192}", 3)));
		assertThat(asked.await(1, TimeUnit.MINUTES)).isTrue();
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.creator.create(order("{\"MemoryReservation\":1}", 1)));
		go.countDown();
		assertThat(first.get(1, TimeUnit.MINUTES)).extracting(NodeResponse::status).containsOnly(201);
		assertThat(this.creator.create(order("{\"MemoryReservation\":8192}", 3))).extracting(NodeResponse::status)
			.containsOnly(201);
	}

	private static EngineResponse late(FakeDocker docker, EngineRequest request, CountDownLatch asked,
			CountDownLatch go) {
		asked.countDown();
		try {
			assertThat(go.await(1, TimeUnit.MINUTES)).isTrue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return docker.execute(request);
	}

	/** Its daemon runs containers with these host configurations. */
	private static void runs(FakeDocker docker, String... hosts) {
		StringBuilder list = new StringBuilder();
		for (int i = 0; i < hosts.length; i++) {
			list.append((i > 0) ? "," : "").append("{\"Id\":\"running").append(i).append("\"}");
		}
		docker.engine().answers((request) -> {
			String path = request.path().toString();
			if (path.equals("/containers/json")) {
				return docker.engine().answer(200, "[" + list + "]");
			}
			return path.startsWith("/containers/running")
					? docker.engine()
						.answer(200, "{\"HostConfig\":" + hosts[Integer.parseInt(path.replaceAll("\\D", ""))] + "}")
					: docker.execute(request);
		});
	}

	private Candidates candidates(String host) {
		return this.cluster.placement.candidates(order(host, null));
	}

	private static CreateOrder order(String host, @Nullable Integer instances) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.set("HostConfig", JsonMapper.shared().readTree(host));
		return new CreateOrder(spec, null, instances, PullPolicy.NEVER, null, null, Requests.ORIGIN);
	}

}
