package com.deblox.dockermod.features.audit;

import java.time.Duration;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.frontends.api.OpenApi;
import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AuditController}.
 */
class AuditApiTests extends ServedApi {

	@Test
	void searchAsksTheNodesAndMatchesItsSchema() {
		this.node.engine.answers(200, """
				{"since": "2026-03-01T00:00:00Z", "leftOut": "2026-03-01T00:00:01Z", "warnings": ["late"], "records": [
				{"time": "2026-03-01T00:00:02Z", "who": "alice", "from": "10.0.0.7", "surface": "docker",
				"action": "POST /build", "what": "POST /build", "status": 200, "result": "success", "request": "0a-0b",
				"subjects": [{"kind": "image", "name": "web"}]}]}""");
		JsonNode answer = json(get("/cluster/audit?who=alice&what=web&since=60&limit=1"));
		OpenApi api = OpenApi.read();
		assertThat(api.whyNot(answer, api.schema("Audit"))).isEmpty();
		assertThat(answer.at("/records/0/askedNode").asString()).isEqualTo("node1");
		assertThat(answer.path("nextUntil").asString()).isEqualTo("2026-03-01T00:00:01.000000001Z");
		assertThat(answer.path("complete").asBoolean()).isTrue();
		assertThat(answer.at("/nodes/0/warnings/0").asString()).isEqualTo("late");
	}

	@Test
	void searchWhenANodeHangsNamesIt() {
		this.node.engine.answers((request) -> {
			throw EngineException.timeout(new NodeName("node1"), Duration.ofSeconds(15), request.id());
		});
		JsonNode answer = json(get("/cluster/audit"));
		assertThat(answer.path("complete").asBoolean()).isFalse();
		assertThat(answer.at("/nodes/0/error").asString()).startsWith("node1 has not answered within 15 s");
	}

	@ParameterizedTest
	@ValueSource(strings = { "user/alice/", "viewer/eve/", "user/~alice//alice/shop" })
	void searchWhenCallerIsNoAdministratorIsRefused(String caller) {
		assertThat(as(caller, "GET", "/cluster/audit?who=alice").statusCode()).isEqualTo(403);
		assertThat(this.node.engine.asked).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "limit=0", "limit=10001", "who=", "what=%20", "since=soon", "since=9&until=8",
			"until=2026-02-30T00:00:00Z", "whom=alice" })
	void wrongSearchAsksNoNode(String query) {
		assertThat(get("/cluster/audit?" + query).statusCode()).isEqualTo(400);
		assertThat(this.node.engine.asked).isEmpty();
	}

}
