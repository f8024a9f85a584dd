package com.deblox.dockermod.features.logs;

import java.net.http.HttpResponse;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.streams.TestSocket;
import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.deblox.dockermod.features.logs.FakeLog.line;
import static org.assertj.core.api.Assertions.assertThat;

class LogsControllerTests extends ServedApi {

	@BeforeEach
	void twoContainers() {
		add("1".repeat(64), "web");
		add("2".repeat(64), "db");
		this.node.engine.answers((request) -> {
			String path = request.path().toString();
			byte[] log = path.startsWith("/containers/1") ? FakeLog.of(line(1, "one"), line(4, "four"))
					: path.startsWith("/containers/2") ? FakeLog.of(line(2, "two"), line(3, "three")) : null;
			return (log != null) ? EngineResponse.of(new NodeName("node1"), 200, java.util.Map.of(), log)
					: this.node.engine.answer(404, "{\"message\":\"No such container\"}");
		});
	}

	private void add(String id, String name) {
		this.containers.put(id, new ContainerEntry(id, new NodeName("node1"), List.of(name), "alpine", "exited",
				java.util.Map.of(), 1, List.of()));
	}

	@Test
	void readMergesLogsByTime() {
		HttpResponse<String> response = get("/cluster/logs?container=web&container=node1/db&container=nope");
		assertThat(response.headers().firstValue("Content-Type")).contains("application/x-ndjson");
		assertThat(response.body().lines().filter((line) -> line.contains("\"line\"")))
			.extracting((line) -> line.replaceAll(".*\"name\":\"(.*?)\".*\"line\":\"(.*)\"}", "$1 $2"))
			.containsExactly("web one", "db two", "db three", "web four");
		assertThat(response.body()).contains("{\"notice\":\"No such container");
	}

	@Test
	void readWhenContainersAreSearchedSendsTheirLogs() {
		assertThat(get("/cluster/logs?q=name-of-none").statusCode()).isEqualTo(404);
		HttpResponse<String> response = get("/cluster/logs?q=state:exited%20db");
		assertThat(response.body().lines()).hasSize(2).allMatch((line) -> line.contains("\"name\":\"db\""));
	}

	@Test
	void readWhenNodeIsUnregisteredSearchLeavesItOut() {
		assertThat(get("/cluster/logs?q=db").statusCode()).isEqualTo(200);
		this.node.pool.unregister("node1");
		HttpResponse<String> response = get("/cluster/logs?q=db");
		assertThat(response.statusCode()).as(response.body()).isEqualTo(404);
		assertThat(json(response).path("error").asString())
			.contains("No container matches \"db\": use fewer search terms");
	}

	@Slow
	@Test
	void readWhenClientAsksForWebSocketSendsSameLines() {
		try (TestSocket socket = new TestSocket(
				"ws://localhost:" + this.port + "/cluster/logs?container=web&container=nope&follow=true",
				"page.dockermod.key")) {
			assertThat(socket.protocol()).isEqualTo("dockermod");
			assertThat(socket.next("line").path("line").asString()).isEqualTo("one");
			assertThat(socket.next("line").path("line").asString()).isEqualTo("four");
			assertThat(socket.next("live").path("live").asBoolean()).isTrue();
			assertThat(socket.next("state").path("state").asString()).isEqualTo("exited");
			socket.send("{}");
			assertThat(socket.closed()).startsWith("1007 A log takes no messages");
		}
	}

	@Test
	void readWhenWebSocketHasOnlyOldLinesEnds() {
		try (TestSocket socket = new TestSocket("ws://localhost:" + this.port + "/cluster/logs?container=web")) {
			assertThat(socket.closed()).startsWith("1000");
		}
	}

	@Test
	void headReturnsContentType() {
		assertThat(send("HEAD", "/cluster/logs?container=web").headers().firstValue("Content-Type"))
			.contains("application/x-ndjson");
	}

	@Test
	void readWhenCallerIsViewerRefuses() {
		HttpResponse<String> response = as("viewer/victor", "GET", "/cluster/logs?container=web");
		assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			container=nope                              | 404 | No such container
			tail=5                                      | 400 | name 1 to 100 containers
			container=web&q=db                          | 400 | search for them with "q" alone
			container=web&tail=-1                       | 400 | "tail" is -1
			container=web&since=yesterday               | 400 | "since" is "yesterday": it must be a time
			container=web&until=1&follow=true           | 400 | use only one of the two
			container=web&search=x&context=101          | 400 | 0 to 100
			container=web&grep=x                        | 400 | /cluster/logs knows container, context, follow
			""")
	void readWhenParameterIsWrongRefuses(String query, int status, String sentence) {
		HttpResponse<String> response = get("/cluster/logs?" + query);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
		assertThat(json(response).path("error").asString()).contains(sentence);
	}

}
