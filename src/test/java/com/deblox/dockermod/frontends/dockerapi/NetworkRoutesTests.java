package com.deblox.dockermod.frontends.dockerapi;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.core.provisioning.OverlayPlanners;
import com.deblox.dockermod.core.routing.NetworkUse;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.base.engine.Requests.text;
import static com.deblox.dockermod.frontends.dockerapi.ThreeNodes.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Networks on three nodes.
 */
class NetworkRoutesTests {

	private static final String CREATE = "POST /networks/create";

	private static final String NET = "{\"Name\":\"net\"}";

	private static final String GONE = "{\"message\":\"network net not found\"}";

	private final ThreeNodes nodes = new ThreeNodes();

	private final FakeNetworkUse use = new FakeNetworkUse();

	private final ProjectDirectory projects = mock();

	private final RouteTable table = new RouteTable(List.of(new NetworkRoutes(this.nodes.requests, this.use,
			this.nodes.locations, OverlayPlanners.idle(), this.projects)
		.handlers()), this.nodes.cluster);

	@Test
	void listWhenNodesHaveTheSameNetworkIsOneRow() {
		this.nodes.a.answers(200, "[{\"Name\":\"bridge\",\"Id\":\"1\"}]");
		this.nodes.b.answers(200, "[{\"Name\":\"bridge\",\"Id\":\"1\"},{\"Name\":\"own\",\"Id\":\"3\"}]");
		this.nodes.c.fails(ErrorCode.ENGINE_DOWN);
		EngineResponse response = execute("GET", "/networks", null);
		assertThat(text(response)).isEqualTo("[{\"Name\":\"bridge\",\"Id\":\"1\",\"Nodes\":[\"a\",\"b\"]},"
				+ "{\"Name\":\"own\",\"Id\":\"3\",\"Nodes\":[\"b\"]}]");
		assertThat(response.header(EngineResponse.INCOMPLETE)).contains("c: ENGINE_DOWN");
	}

	@Test
	void listHidesTheLabelsOfTheCluster() {
		this.nodes.cluster.answers(200, """
				[{"Id":"1","Labels":{"dockermod.network":"1","mine":"2","dockermod.home":"a"}}]""");
		assertThat(text(execute("GET", "/networks", null))).contains("\"Labels\":{\"mine\":\"2\"}");
	}

	@Test
	void listWhenANodeHasAnOldNetworkOfTheNameShowsItLast() {
		this.nodes.cluster.answers(200, "[{\"Name\":\"net\",\"Id\":\"2\"}]");
		this.nodes.a.answers(200, "[{\"Name\":\"net\",\"Id\":\"1\"}]");
		this.use.uses("net", "b");
		assertThat(DaemonJson.read(text(execute("GET", "/networks", null))).findValuesAsString("Id"))
			.containsExactly("2", "1");
	}

	@Test
	void listWhenANodeSendsInvalidJsonNamesIt() {
		this.nodes.a.answers(200, "[]");
		this.nodes.b.answers(200, "[{\"Id\":");
		this.nodes.c.answers(200, "[]");
		assertThat(execute("GET", "/networks", null).header(EngineResponse.INCOMPLETE)).startsWith("b: ");
	}

	@Test
	void createGoesToTheAskedNodeOnly() {
		this.nodes.a.answers(201, "{\"Id\":\"1\"}");
		assertThat(text(execute("POST", "/networks/create", NET))).isEqualTo("{\"Id\":\"1\"}");
		assertThat(asked("a")).containsExactly(CREATE);
		assertThat(asked("b")).isEmpty();
		assertThat(this.use.holders("net")).containsExactly(ThreeNodes.A);
	}

	@Test
	void createWhenTheProjectIsOnAnotherNodeGoesThere() {
		this.nodes.locations.homes.put("shop", new NodeName("b"));
		this.nodes.b.answers(201, "{}");
		execute("POST", "/networks/create", "{\"Name\":\"net\",\"Labels\":{\"com.docker.compose.project\":\"shop\"}}");
		assertThat(asked("a")).isEmpty();
		assertThat(this.nodes.b.asked.getFirst().body()).asString().contains("\"dockermod.home\":\"b\"");
	}

	@Test
	void createGivesTheNetworkAnIdOfTheCluster() {
		this.nodes.a.answers(201, "{}");
		execute("POST", "/networks/create", "{\"Name\":\"net\",\"Labels\":{\"mine\":\"1\"}}");
		String spec = new String(Objects.requireNonNull(this.nodes.a.asked.getFirst().body()), StandardCharsets.UTF_8);
		assertThat(spec)
			.matches("\\{\"Name\":\"net\",\"Labels\":\\{\"mine\":\"1\",\"dockermod.network\":\"[0-9a-f]{64}\"}}");
	}

	@Test
	void createWhenAnotherNodeHasTheNameIsRefused() {
		this.use.has("net", "b");
		this.nodes.b.answers(200, "{}");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("POST", "/networks/create", NET))
			.withMessage("network with name net already exists on b");
		assertThat(asked("a")).isEmpty();
	}

	@Test
	void createWhenTheIndexIsLateAfterARemovalCreatesIt() {
		this.use.has("net", "b");
		this.nodes.b.answers(404, GONE);
		this.nodes.a.answers(201, "{}");
		assertThat(execute("POST", "/networks/create", NET).status()).isEqualTo(201);
	}

	@Test
	void createWhenALostNodeHasTheNetworkIsRefused() {
		this.nodes.cluster.lose("c");
		this.use.has("net", "c");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("POST", "/networks/create", NET))
			.withMessage("network with name net already exists on c, which is lost since 1970-01-01T00:00:00Z. "
					+ "Unregistering c frees the name");
		assertThat(asked("a")).isEmpty();
	}

	@Test
	void createWhenTheNetworkNeedsTheSettingsOfAnotherGoesToItsNode() {
		this.use.has("lan", "c");
		this.nodes.c.answers(201, "{}");
		execute("POST", "/networks/create", "{\"Name\":\"net\",\"ConfigFrom\":{\"Network\":\"lan\"}}");
		assertThat(asked("c")).containsExactly(CREATE);
	}

	@Test
	void inspectWhenTheNodesAreMissingShowsTheDefinition() {
		loseNetwork();
		assertThat(text(execute("GET", "/networks/net", null)))
			.isEqualTo("{\"Id\":\"12ab\",\"Name\":\"net\",\"Labels\":{\"tier\":\"1\"},\"Containers\":{}}");
		assertThat(execute("GET", "/networks/12a", null).header(EngineResponse.INCOMPLETE)).startsWith("c: lost");
	}

	@Test
	void deleteWhenTheNodesAreMissingForgetsTheNetworkUnlessItHasContainers() {
		loseNetwork();
		this.use.uses("net", "c");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("DELETE", "/networks/net", null))
			.withMessageContaining("has active endpoints (on c, which is lost since");
		this.use.uses("net");
		assertThat(execute("DELETE", "/networks/net", null).status()).isEqualTo(204);
		assertThat(this.use.missing).isEmpty();
	}

	private void loseNetwork() {
		this.nodes.cluster.lose("c");
		this.use.missing
			.add(new NetworkUse.MissingNetwork(
					new NetworkDefinition("12ab", "net",
							"{\"Id\":\"12ab\",\"Name\":\"net\",\"Labels\":{\"tier\":\"1\"}}", Instant.EPOCH, null),
					Set.of(new NodeName("c"))));
	}

	@Test
	void inspectFindsTheIdOfAnyNode() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.c.answers(200, "{\"Name\":\"net\"}");
		assertThat(text(execute("GET", "/networks/idonc", null))).isEqualTo("{\"Name\":\"net\"}");
	}

	@Test
	void inspectShowsTheContainersOfAllNodesThatUseTheNetwork() {
		String network = "{\"Name\":\"net\",\"Id\":\"1\",\"Containers\":{\"%s\":{}},\"Labels\":{\"dockermod.network\":\"1\"}}";
		this.nodes.a.answers(200, network.formatted("x"));
		this.nodes.b.answers(200, network.formatted("y"));
		this.use.uses("net", "a", "b");
		assertThat(text(execute("GET", "/networks/1", null))).isEqualTo("""
				{"Name":"net","Id":"1","Containers":{"x":{},"y":{}},"Labels":{}}""");
		assertThat(asked("c")).isEmpty();
		assertThat(text(execute("GET", "/networks/net?node=b", null))).contains("\"y\"").doesNotContain("\"x\"");
	}

	@Test
	void inspectWhenHostsHaveNetworksOfTheirOwnShowsThatOfThisNode() {
		this.nodes.a.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Containers\":{\"x\":{}}}");
		this.nodes.b.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Containers\":{\"y\":{}}}");
		this.use.uses("net", "a", "b");
		assertThat(text(execute("GET", "/networks/net", null))).contains("\"x\"").doesNotContain("\"y\"");
	}

	@Test
	void inspectWhenThisNodeHasAnOldNetworkOfTheNameShowsTheOneInUse() {
		this.nodes.a.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Labels\":{\"dockermod.network\":\"1\"}}");
		this.nodes.b.answers(200, "{\"Name\":\"net\",\"Id\":\"2\",\"Labels\":{\"dockermod.network\":\"2\"}}");
		this.use.uses("net", "b");
		assertThat(text(execute("GET", "/networks/net", null))).contains("\"Id\":\"2\"");
		assertThat(text(execute("GET", "/networks/1", null))).contains("\"Id\":\"1\"");
	}

	@Test
	void inSpecReplacesTheIdByTheName() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.b.answers(200, "{\"Name\":\"net\"}");
		ObjectNode spec = (ObjectNode) DaemonJson.read("""
				{"HostConfig":{"NetworkMode":"abc123"},\
				"NetworkingConfig":{"EndpointsConfig":{"abc123":{"Aliases":["web"]}}}}""");
		new NetworkNames(this.nodes.requests, this.use).inSpec(spec, request("POST", "/containers/create"));
		assertThat(spec).hasToString("""
				{"HostConfig":{"NetworkMode":"net"},\
				"NetworkingConfig":{"EndpointsConfig":{"net":{"Aliases":["web"]}}}}""");
		assertThat(asked("b")).as("though it is named twice").hasSize(1);
	}

	@Test
	void inSpecWhenNoNodeHasTheNetworkKeepsIt() {
		this.nodes.cluster.answers(404, GONE);
		for (String mode : List.of("bridge", "container:abc", "abc")) {
			ObjectNode spec = (ObjectNode) DaemonJson.read("{\"HostConfig\":{\"NetworkMode\":\"" + mode + "\"}}");
			new NetworkNames(this.nodes.requests, this.use).inSpec(spec, request("POST", "/containers/create"));
			assertThat(spec.path("HostConfig").path("NetworkMode").asString()).isEqualTo(mode);
		}
	}

	@Test
	void connectGoesToTheNodeOfTheContainerByName() {
		this.nodes.a.answers((request) -> request.operation().isOnContainer()
				? this.nodes.b.answer(200, "{\"Id\":\"full\"}") : this.nodes.a.answer(200, "{\"Name\":\"net\"}"));
		this.nodes.b.answers(200, "{}");
		execute("POST", "/networks/idona/connect", "{\"Container\":\"web\",\"Future\":1}");
		EngineRequest connect = this.nodes.b.asked.getLast();
		assertThat(connect.path()).hasToString("/networks/net/connect");
		assertThat(connect.body()).asString().isEqualTo("{\"Container\":\"full\",\"Future\":1}");
		assertThat(this.use.followed).containsExactly("+full net");
	}

	@Test
	void connectWhenTheNodeLacksTheNetworkCreatesIt() {
		this.nodes.a.answers((request) -> request.operation().isOnContainer()
				? this.nodes.b.answer(200, "{\"Id\":\"full\"}") : this.nodes.a.answer(200, "{\"Name\":\"net\"}"));
		this.nodes.b.answers((request) -> this.nodes.b.answer(request.method().equals("GET") ? 404 : 201, "{}"));
		execute("POST", "/networks/net/connect", "{\"Container\":\"web\"}");
		assertThat(asked("b")).containsExactly("GET /networks/net", "POST /networks/create",
				"POST /networks/net/connect");
	}

	@Test
	void connectWhenTheContainersOfTheBridgeAreElsewhereMakesNoSecondOne() {
		this.use.uses("net", "a");
		this.nodes.a
			.answers((request) -> request.operation().isOnContainer() ? this.nodes.b.answer(200, "{\"Id\":\"full\"}")
					: this.nodes.a.answer(200, "{\"Name\":\"net\",\"Driver\":\"bridge\"}"));
		this.nodes.b.answers(404, "{}");
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> execute("POST", "/networks/net/connect", "{\"Container\":\"job\"}"))
			.withMessageContainingAll("job is on b", "net are on a", "--network net");
		assertThat(asked("b")).containsExactly("GET /networks/net");
		this.nodes.b.answers(200, "{}");
		assertThat(execute("POST", "/networks/net/connect", "{\"Container\":\"job\"}").status()).isEqualTo(200);
	}

	@Test
	void disconnectWithForceWhenTheContainerIsGoneGoesToTheNodeThatHasItsEndpoint() {
		this.nodes.a.answers((request) -> (request.method().equals("GET") && !request.operation().isOnContainer())
				? this.nodes.a.answer(200, "{\"Name\":\"net\"}") : this.nodes.a.answer(404, "{}"));
		this.nodes.b.answers(200, "{}");
		String body = "{\"Container\":\"gone\",\"Force\":true}";
		assertThat(execute("POST", "/networks/idona/disconnect", body).status()).isEqualTo(200);
		assertThat(asked("b")).containsExactly("POST /networks/net/disconnect");
		assertThat(this.nodes.b.asked.getLast().body()).asString().isEqualTo(body);
	}

	@Test
	void deleteGoesToAllNodes() {
		this.nodes.cluster.answers(200, "{\"Name\":\"net\",\"Id\":\"1\"}");
		this.nodes.c.answers(404, GONE);
		assertThat(execute("DELETE", "/networks/net", null).isError()).isFalse();
		assertThat(asked("b")).containsExactly("DELETE /networks/1");
	}

	@Test
	void deleteWhenANodeUsesTheNetworkRemovesNothing() {
		String network = "{\"Name\":\"net\",\"Id\":\"1\",\"Labels\":{\"dockermod.network\":\"1\"},\"Containers\":%s}";
		this.nodes.cluster.answers(200, network.formatted("{}"));
		this.nodes.b.answers(200, network.formatted("{\"c\":{}}"));
		this.use.uses("net", "b");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("DELETE", "/networks/net", null))
			.withMessage("error while removing network: network net has active endpoints (on b)");
		assertThat(asked("a")).noneMatch((path) -> path.startsWith("DELETE"));
	}

	@Test
	void deleteWhenALostNodeUsesTheNetworkRemovesNothing() {
		this.nodes.cluster.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Labels\":{\"dockermod.network\":\"1\"}}");
		this.nodes.cluster.lose("c");
		this.use.uses("net", "c");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("DELETE", "/networks/net", null))
			.withMessageContaining("has active endpoints (on c, which is lost since");
		assertThat(asked("a")).noneMatch((path) -> path.startsWith("DELETE"));
	}

	@Test
	void deleteWhenANodeIsMissingRemovesTheNetworkThereWhenItIsBack() {
		this.nodes.cluster.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Labels\":{\"dockermod.network\":\"1\"}}");
		this.nodes.cluster.lose("c");
		PendingNetworkRemovals later = new PendingNetworkRemovals(this.nodes.requests, Duration.ofMillis(10));
		new NetworkRemoval(new NetworkNames(this.nodes.requests, this.use), new FakeLocations(), later)
			.execute(request("DELETE", "/networks/net"))
			.close();
		assertThat(asked("c")).isEmpty();
		this.nodes.cluster.returns("c");
		this.nodes.c.answers(204, "");
		Awaitility.await().untilAsserted(() -> assertThat(asked("c")).contains("DELETE /networks/1"));
	}

	@Test
	void deleteWhenOtherHostsUseNetworksOfTheirOwnLeavesThese() {
		this.nodes.cluster.answers(200, "{\"Name\":\"net\",\"Id\":\"1\",\"Labels\":{}}");
		this.use.uses("net", "b");
		assertThat(execute("DELETE", "/networks/net", null).isError()).isFalse();
		assertThat(asked("a")).contains("DELETE /networks/1");
		assertThat(asked("b")).isEmpty();
		assertThat(asked("c")).contains("DELETE /networks/1");
	}

	@Test
	void pruneRemovesWhatNoContainerOfTheClusterUses() {
		this.nodes.engines.forEach((name, engine) -> engine.answers((request) -> switch (request.path().toString()) {
			case "/networks" -> engine.answer(200,
					"""
							[{"Name":"bridge","Id":"0"},{"Name":"free","Id":"1"},{"Name":"used","Id":"2"},{"Name":"lost","Id":"3"}]""");
			case "/networks/1" -> engine.answer(204, "");
			default ->
				engine.answer(200, name.equals("b") ? "[{\"NetworkSettings\":{\"Networks\":{\"used\":{}}}}]" : "[]");
		}));
		this.nodes.cluster.lose("c");
		this.use.uses("lost", "c");
		this.use.uses("free", "a");
		assertThat(text(execute("POST", "/networks/prune", null))).as("the index is late for a")
			.isEqualTo("{\"NetworksDeleted\":[\"free\"]}");
		for (String node : List.of("a", "b")) {
			assertThat(asked(node)).filteredOn((path) -> path.startsWith("DELETE"))
				.containsExactly("DELETE /networks/1");
		}
	}

	@Test
	void pruneWhenNothingIsUnusedIsNull() {
		this.nodes.cluster.answers(200, "[]");
		assertThat(text(execute("POST", "/networks/prune", null))).isEqualTo("{\"NetworksDeleted\":null}");
	}

	@Test
	void pruneSparesWhatAJobNeeds() {
		this.nodes.engines.values()
			.forEach((engine) -> engine
				.answers((request) -> engine.answer(200, request.path().toString().equals("/networks")
						? "[{\"Name\":\"free\",\"Id\":\"1\"},{\"Name\":\"jobs\",\"Id\":\"2\"}]" : "[]")));
		given(this.projects.needs(any())).willReturn(List
			.of(new TaskNeeds(new ProjectId("shop", "", "a"), "report", Set.of(), Set.of("jobs"), Set.of(), null)));
		assertThat(text(execute("POST", "/networks/prune", null))).isEqualTo("{\"NetworksDeleted\":[\"free\"]}");
	}

	@Test
	void deleteWhenThereIsNoNetworkIsNotFound() {
		this.nodes.cluster.answers(404, GONE);
		assertThat(execute("DELETE", "/networks/net", null).status()).isEqualTo(404);
	}

	private List<String> asked(String node) {
		FakeEngine engine = this.nodes.engines.get(node);
		return (engine != null)
				? engine.asked.stream().map((request) -> request.method() + " " + request.path()).toList() : List.of();
	}

	private EngineResponse execute(String method, String path, @Nullable String body) {
		return ThreeNodes.execute(this.table, method, path, body);
	}

}
