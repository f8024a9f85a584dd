package com.deblox.dockermod.cli.access;

import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class AuditCommandTests {

	private static final String PATH = "/cluster/audit";

	private static final String REMOVAL = """
			{"time": "2026-11-28T03:00:00Z", "who": "alice", "surface": "docker", "action": "DELETE /containers/{id}",
			"status": 204, "result": "success", "subjects": [{"kind": "container", "name": "shop-web-1",
			"id": "0123456789abcdef", "project": "shop", "service": "web", "owner": "@dev", "node": "node2"}]}""";

	private final FakeNode node = new FakeNode();

	@AfterEach
	void close() {
		this.node.close();
	}

	private static String answer(String records, String nodes) {
		return "{\"records\": [" + records + "], \"nodes\": [" + nodes + "]}";
	}

	@Test
	void auditPrintsARowForEachObject() {
		this.node.json(PATH,
				answer(REMOVAL, "{\"name\": \"node1\", \"warnings\": [\"node1 has records only since\"]}"));
		CommandResult result = CommandResult.at(this.node, "audit", "--who", "alice", "--what", "web", "--since",
				"1d2h");
		assertThat(result.status()).isZero();
		assertThat(result.lines().getLast().split(" {3,}", -1)).endsWith("alice", "container rm", "success",
				"shop-web-1", "0123456789ab", "shop/web", "@dev", "node2");
		assertThat(result.err()).isEqualTo("node1 has records only since\n");
		assertThat(this.node.requests).singleElement()
			.asString()
			.contains("who=alice", "what=web", "limit=100",
					"since=" + CommandResult.NOW.minus(Duration.ofHours(26)).getEpochSecond());
	}

	@ParameterizedTest
	@CsvSource({ "update-container, container update", "delete-image, image rm",
			"create-raw-container, container create", "move, move start", "POST /cluster/moves, move start",
			"POST /containers/{id}/exec, exec create", "POST /exec/{id}/start, exec start",
			"POST /cluster/nodes/{name}/drain, node drain" })
	void auditNamesTheObjectAndThenTheVerb(String action, String words) {
		this.node.json(PATH, answer(REMOVAL.replace("DELETE /containers/{id}", action), ""));
		assertThat(CommandResult.at(this.node, "audit", "--format", "{{.Action}}").lines()).containsExactly(words);
		assertThat(CommandResult.at(this.node, "audit", "--json").out()).contains(action);
	}

	@Test
	void auditWhenANodeIsMissingOnOnePageNamesIt() {
		this.node.on(PATH, (exchange) -> FakeNode.answer(exchange, 200,
				exchange.getRequestURI().getQuery().contains("until=2026")
						? answer(REMOVAL.replace("alice", "bob"), "{\"name\": \"node3\", \"error\": \"It is lost\"}")
						: "{\"nextUntil\": \"2026-11-28T02:00:00Z\", "
								+ answer(REMOVAL, "{\"name\": \"node3\"}").substring(1)));
		CommandResult result = CommandResult.at(this.node, "audit", "--json");
		assertThat(result.status()).isEqualTo(4);
		assertThat(CliJson.read(result.out()).path("records").findValuesAsString("who")).containsExactly("bob",
				"alice");
		assertThat(result.err()).isEqualTo("Records of node3 are missing: It is lost\n");
		assertThat(CommandResult.at(this.node, "audit", "-n", "1").err())
			.isEqualTo("Older records match, too: use a higher --limit, or --until 2026-11-28T02:00:00Z\n");
	}

	@Test
	void textOfCallersCannotFakeARowOrControlTheTerminal() {
		String hostile = "x\\n\\r\\u001b[2J\\u009b\\u202e\\u2028\\u00a0   root";
		this.node.json(PATH, answer(REMOVAL.replace("shop-web-1", hostile).replace("@dev", "y".repeat(500)),
				"{\"name\": \"node1\", \"error\": \"" + hostile + "\"}"));
		CommandResult table = CommandResult.at(this.node, "audit");
		assertThat(table.lines()).hasSize(2).allMatch((line) -> line.split(" {2,}", -1).length == 9);
		assertThat(table.lines().getLast()).contains("x\\u000a\\u000d\\u001b[2J\\u009b\\u202e").hasSizeLessThan(260);
		String json = CommandResult.at(this.node, "audit", "--json").out();
		assertThat(table.out() + table.err() + json).matches("[ -~…\\n]*");
		assertThat(CliJson.read(json).at("/records/0/subjects/0/name")).isEqualTo(CliJson.read("\"" + hostile + "\""));
	}

	@ParameterizedTest
	@CsvSource({ "yesterday, 2026-11-25T23:00:00-06:00", "Today, 2026-11-27T00:00:00-05:00",
			"now, 2026-11-28T03:10:00Z", "2h, 2026-11-28T01:10:00Z", "3d, 2026-11-25T03:10:00Z",
			"1w1d30m, 2026-11-20T02:40:00Z", "2026-01-31, 2026-01-31T05:00:00Z",
			"2026-01-31 10:00, 2026-01-31T15:00:00Z", "2026-01-31t10:00:00+01:00, 2026-01-31T09:00:00Z",
			"9999w, 1970-01-01T00:00:00Z" })
	void timesAreReadAsPeopleTypeThem(String text, OffsetDateTime expected) {
		assertThat(TextFormat.epochSeconds("--since", text, Clock.fixed(CommandResult.NOW, ZoneOffset.ofHours(-5))))
			.isEqualTo(expected.toEpochSecond() + ".000000000");
	}

	@ParameterizedTest
	@CsvSource({ "--until, soon", "--since, 99999999999d", "--since, ''", "--limit, 0" })
	void wrongOptionIsNamed(String option, String value) {
		CommandResult result = CommandResult.at(this.node, "audit", option, value);
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).startsWith(option + " is ");
		assertThat(this.node.requests).isEmpty();
	}

}
