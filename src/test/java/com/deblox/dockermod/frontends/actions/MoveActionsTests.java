package com.deblox.dockermod.frontends.actions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.moves.MoveFixtures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the actions of moves by the requests that reach the hosts.
 */
class MoveActionsTests {

	private static final List<String> NODES = List.of("node1", "node2");

	private final FakeCluster cluster = new FakeCluster("node1", "node2");

	private final ActionFixtures actions = new ActionFixtures();

	@BeforeEach
	void startHosts() {
		this.actions.moves = MoveFixtures.moves(this.cluster);
		NODES.forEach((node) -> this.cluster.engine(node).answers((request) -> answer(node, request)));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					"id": "4c8b", "dockerInstance": "node2"               | node1 | {"container": "web", "to": "node2", "leave": []}
					"id": "4c8b", "leave": ["/srv"]                       | node1 | {"container": "web", "to": null, "leave": ["/srv"]}
					"volume": "data", "from": "node2", "preview": false   | node2 | {"volume": "data", "to": null, "leave": []}
					"project": "shop", "from": "node2", "owner": "alice"  | node2 | {"project": "shop", "to": null, "leave": [], "owner": "alice"}
					"id": "4c8b", "acceptDifferences": true               | node1 | {"container": "web", "to": null, "leave": [], "acceptDifferences": true}
					""")
	void moveStartsAtTheSource(String fields, String source, String order) {
		ActionResult result = move(fields);
		assertThat(orders()).containsExactly(new Order(source, "/host/move/start", json(order)));
		assertThat(result.status()).isEqualTo(200);
		assertThat(ActionFixtures.json(result).path("from").asString()).isEqualTo(source);
	}

	@Test
	void moveWithPreviewStartsNothing() {
		assertThat(move("\"project\": \"shop\", \"from\": \"node2\", \"preview\": true").status()).isEqualTo(200);
		assertThat(orders()).containsExactly(
				new Order("node2", "/host/move/preview", json("{\"project\": \"shop\", \"to\": null, \"leave\": []}")));
	}

	@Test
	void moveOnTheBusTakesTheContainerOrTheTargetFromTheAddress() {
		send(ActionAddress.ofContainer("/4c8b", "4c8b"), "{\"action\": \"move\"}");
		send(ActionAddress.ofNode("/deblox.docker.node2", "node2"), "{\"action\": \"move\", \"id\": \"4c8b\"}");
		assertThat(orders()).extracting(Order::body)
			.containsExactly(json("{\"container\": \"web\", \"to\": null, \"leave\": []}"),
					json("{\"container\": \"web\", \"to\": \"node2\", \"leave\": []}"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			"dockerInstance": "node2"         | names nothing to move
			"project": "shop", "id": "web"    | names several things to move
			"project": "shop", "leave": "/a"  | it must be an array of texts
			"project": "shop", "leave": [1]   | it must be an array of texts
			"project": "shop", "to": "node2"  | move knows project, id, volume, dockerInstance
			""")
	void moveWhenFieldsAreWrongRefuses(String fields, String sentence) {
		ActionResult result = move(fields);
		assertThat(result.status()).isEqualTo(400);
		assertThat(result.error()).contains(sentence);
		assertThat(NODES).allSatisfy((node) -> assertThat(this.cluster.engine(node).asked).isEmpty());
	}

	@Test
	void moveWhenNoHostHasTheProjectAnswersNotFound() {
		JsonNode answer = ActionFixtures.json(move("\"project\": \"shop\""));
		assertThat(answer.path("statusCode").asInt()).isEqualTo(404);
		assertThat(answer.path("error").asString()).startsWith("No such project: shop");
		assertThat(orders()).isEmpty();
	}

	@Test
	void listHasTheMovesOfAllNodesWithTheNewestFirst() {
		assertThat(sourcesIn("{\"action\": \"list-moves\"}")).containsExactly("node2", "node1");
	}

	@Test
	void listWithSourceHasOnlyItsMoves() {
		assertThat(sourcesIn("{\"action\": \"list-moves\", \"from\": \"node1\"}")).containsExactly("node1");
	}

	/** Each host has one move, and that of node2 is newer. The id of web is 4c8b. */
	private EngineResponse answer(String node, EngineRequest request) {
		String move = "{\"from\": \"%s\", \"began\": \"2026-01-0%dT00:00:00Z\"}".formatted(node,
				NODES.indexOf(node) + 1);
		String body = switch (request.path().toString()) {
			case "/containers/4c8b/json" -> "{\"Name\": \"/web\"}";
			case "/host/move/list" -> "[" + move + "]";
			default -> move;
		};
		return this.cluster.engine(node).answer(200, body);
	}

	private ActionResult move(String fields) {
		return this.actions.execute("{\"action\": \"move\", " + fields + "}");
	}

	private void send(ActionAddress address, String message) {
		assertThat(this.actions.execute(message.getBytes(StandardCharsets.UTF_8), address).status()).isEqualTo(200);
	}

	private List<String> sourcesIn(String message) {
		return ActionFixtures.json(this.actions.execute(message)).path("moves").findValuesAsString("from");
	}

	private List<Order> orders() {
		return NODES.stream().flatMap(this::ordersAt).toList();
	}

	private Stream<Order> ordersAt(String node) {
		return this.cluster.engine(node).asked.stream()
			.filter((request) -> request.body() != null)
			.map((request) -> new Order(node, request.path().toString(),
					JsonMapper.shared().readTree(Objects.requireNonNull(request.body()))));
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text);
	}

	private record Order(String node, String path, JsonNode body) {
	}

}
