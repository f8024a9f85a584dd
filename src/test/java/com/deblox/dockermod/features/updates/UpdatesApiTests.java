package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.frontends.api.OpenApi;
import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UpdatesController}.
 */
class UpdatesApiTests extends ServedApi {

	private final OpenApi api = OpenApi.read();

	/** The daemon has 1,200 containers, and the update of the second one fails. */
	@BeforeEach
	void daemon() {
		String list = IntStream.range(1000, 2200)
			.mapToObj((
					i) -> "{\"Id\": \"web%d\", \"Names\": [\"/web%d\"], \"Image\": \"shop\", \"ImageID\": \"sha256:1\"}"
						.formatted(i, i))
			.collect(Collectors.joining(",", "[", "]"));
		FakeEngine engine = this.node.engine;
		engine.answers((request) -> switch (request.operation().name()) {
			case "GET /containers/json" -> engine.answer(200, list);
			case "GET /containers/{id}/json" -> engine.answer(200,
					"{\"Id\": \"" + request.path().containerReference() + "\", \"Name\": \"/"
							+ request.path().containerReference() + "\", \"Config\": {\"Image\": \""
							+ (request.path().containerReference().equals("db") ? "db" : "shop") + "\"}}");
			case "POST /containers/{id}/recreate" -> request.path().containerReference().matches("web1001|bad")
					? engine.answer(409, "{\"message\": \"it ended\"}")
					: engine.answer(201, "{\"Id\": \"new\", \"Warnings\": []}");
			case "GET /distribution/**/json" -> engine.answer(200, "{\"Descriptor\": {\"digest\": \"sha256:new\"}}");
			default -> engine.answer(200, "{\"RepoDigests\": [\"shop@sha256:old\"]}");
		});
	}

	@Test
	void checkCoversAllContainersWithOneQuestion() {
		JsonNode result = json(get("/cluster/updates"));
		assertThat(this.api.whyNot(result, this.api.schema("ImageVersions"))).isEmpty();
		assertThat(result.at("/images/0/status").asString()).isEqualTo("outdated");
		assertThat(result.at("/images/0/containers")).hasSize(1200);
		assertThat(this.node.engine.asked).filteredOn((request) -> request.path().segments().contains("distribution"))
			.hasSize(1);
	}

	@Slow
	@Test
	void updateOfALabelStopsAtTheFirstFailure() {
		List<JsonNode> lines = post("/cluster/updates?label=team=a,b", "{\"env\": {\"A\": \"1\"}}").body()
			.lines()
			.map(JsonMapper.shared()::readTree)
			.toList();
		assertThat(lines)
			.allSatisfy((line) -> assertThat(this.api.whyNot(line, this.api.schema("UpdateLine"))).isEmpty())
			.extracting((line) -> line.path("status").asString(""))
			.containsExactly("updating", "updated", "updating", "failed", "");
		assertThat(lines.getLast().toString()).contains("\"done\":1,\"total\":1200");
		assertThat(this.node.engine.asked)
			.anyMatch((request) -> String.valueOf(request.path().parameter("filters")).contains("team=a,b"));
	}

	@Test
	void updateThatKeepsGoingSkipsOnlyTheContainersOfTheBadImage() {
		List<JsonNode> lines = post("/cluster/updates?container=bad&container=twin&container=db",
				"{\"env\": {\"A\": \"1\"}, \"keepGoing\": true}")
			.body()
			.lines()
			.map(JsonMapper.shared()::readTree)
			.toList();
		assertThat(lines)
			.allSatisfy((line) -> assertThat(this.api.whyNot(line, this.api.schema("UpdateLine"))).isEmpty())
			.extracting((line) -> line.path("status").asString(""))
			.containsExactly("updating", "failed", "skipped", "updating", "updated", "");
		assertThat(lines.getLast().toString()).contains("\"done\":1,\"total\":3");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			?name=web | {"image": "a", "keepImage": true}
			''        | {}
			?name=    | {}
			?lable=a  | {}
			?name=web | {"imgae": "a"}
			?name=web | {"env": {"A": 1}}
			?name=web | {"spec": {"Image": null}}
			""")
	void updateWhenTheRequestIsWrongChangesNothing(String query, String body) {
		assertThat(post("/cluster/updates" + query, body).statusCode()).isEqualTo(400);
		assertThat(this.node.engine.asked).allMatch(EngineRequest::isRead);
	}

	@ParameterizedTest
	@ValueSource(strings = { "GET", "POST" })
	void viewerIsRefused(String method) {
		assertThat(as("viewer/vera/", method, "/cluster/updates?name=web").statusCode()).isEqualTo(403);
	}

}
