package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operations;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.base.engine.Requests.text;
import static com.deblox.dockermod.frontends.dockerapi.ThreeNodes.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Images and builds on three nodes.
 */
class ImageRoutesTests {

	private static final NodeName C = new NodeName("c");

	private static final String GONE = "{\"message\":\"No such image: x\"}";

	private final ThreeNodes nodes = new ThreeNodes();

	private final List<ObjectNode> placed = new ArrayList<>();

	private final RouteTable table = new RouteTable(List.of(new ImageRoutes(this.nodes.requests,
			new NetworkNames(this.nodes.requests, new FakeNetworkUse()), (spec, wanted, request) -> {
				this.placed.add(spec);
				return wanted.isEmpty() ? C : wanted.getFirst();
			}, (tag, node) -> tag.equals("old:1") && node.equals(C),
			(image) -> image.equals("built") ? List.of(C) : List.of(), (name, caller) -> name, false)
		.handlers()), this.nodes.cluster);

	@Test
	void listWhenSeveralNodesHaveAnImageIsOneRowTheNewestFirst() {
		this.nodes.a.answers(200,
				"[{\"Id\":\"i\",\"Created\":1,\"Containers\":-1,\"RepoTags\":[\"x:1\"],\"RepoDigests\":null}]");
		this.nodes.b.answers(200, """
				[{"Id":"i","Created":1,"Containers":2,"RepoTags":["x:1","x:2"],"RepoDigests":["d"]},\
				{"Id":"j","Created":5,"Containers":-1,"RepoTags":null}]""");
		this.nodes.c.answers(200, "[{\"Id\":\"i\",\"Created\":1,\"Containers\":3,\"RepoTags\":null}]");
		assertThat(text(execute("GET", "/images/json")))
			.isEqualTo("[{\"Id\":\"j\",\"Created\":5,\"Containers\":-1,\"RepoTags\":null,\"Nodes\":[\"b\"]},"
					+ "{\"Id\":\"i\",\"Created\":1,\"Containers\":5,\"RepoTags\":[\"x:1\",\"x:2\"],\"RepoDigests\":[\"d\"],"
					+ "\"Nodes\":[\"a\",\"b\",\"c\"]}]");
	}

	@Test
	void listWhenSomeNodesAnswer404IsThatOfTheOthers() {
		this.nodes.a.answers(404, "{\"message\":\"No such image: x\"}");
		this.nodes.b.answers(200, "[{\"Id\":\"i\"}]");
		this.nodes.c.answers(200, "[]");
		EngineResponse response = execute("GET", "/images/json");
		assertThat(text(response)).isEqualTo("[{\"Id\":\"i\",\"Nodes\":[\"b\"]}]");
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
	}

	@Test
	void pullShowsEachLineOnceAndTheResultOfEachNode() {
		String layer = "{\"status\":\"Pull complete\",\"progressDetail\":{},\"id\":\"layer\"}";
		String progress = "{\"status\":\"Downloading\",\"progressDetail\":{\"current\":1},\"id\":\"%s\"}";
		String result = "{\"status\":\"%s\",\"progressDetail\":{},\"id\":\"%s\"}";
		String last = "{\"status\":\"Status: Downloaded\"}";
		this.nodes.a.answers(200, layer + "\r\n" + last + "\r\n");
		this.nodes.b.answers(200, progress.formatted("layer") + "\r\n" + layer + "\r\n" + last);
		this.nodes.c.answers(200, "{\"status\":\"Status: Up to date\"}\r\n");
		EngineResponse response = execute("POST", "/images/create?fromImage=x&tag=1");
		assertThat(text(response).lines())
			.containsExactlyInAnyOrder(layer, progress.formatted("b"), result.formatted("Downloaded", "a"),
					result.formatted("Downloaded", "b"), result.formatted("Up to date", "c"), last)
			.endsWith(last);
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
	}

	@Test
	void pullWhenAllNodesRefuseIsTheirError() {
		this.nodes.cluster.answers(404, "{\"message\":\"pull access denied\"}");
		EngineResponse response = execute("POST", "/images/create?fromImage=x");
		assertThat(response.status()).isEqualTo(404);
		assertThat(text(response)).isEqualTo("{\"message\":\"pull access denied\"}");
	}

	@Test
	void pullWhenSomeNodesFailEndsWithTheirErrors() {
		this.nodes.a.answers(404, "{\"message\":\"no space\"}");
		this.nodes.b.answers(200, "{\"errorDetail\":{\"message\":\"cut\"},\"error\":\"cut\"}\n{\"status\":\"1\"}\n");
		this.nodes.c.answers(200, "{\"status\":\"2\"}\n");
		List<String> lines = text(execute("POST", "/images/create?fromImage=x")).lines().toList();
		assertThat(lines).hasSize(2);
		assertThat(lines.getLast()).isEqualTo("""
				{"errorDetail":{"message":"a: no space; b: cut"},"error":"a: no space; b: cut"}""");
	}

	/** docker-java takes the pull for failed unless the last line reports its success. */
	@Test
	void pullWhenOnlyOtherNodesFailEndsWithSuccess() {
		this.nodes.a.answers(200, "{\"status\":\"1\"}\n{\"status\":\"Status: Downloaded newer image for x\"}\n");
		this.nodes.b.answers(404, "{\"message\":\"connection refused\"}");
		this.nodes.c.answers(200, "{\"status\":\"1\"}\n");
		assertThat(text(execute("POST", "/images/create?fromImage=localhost:5000/x")).lines()).hasSize(5)
			.endsWith(
					"{\"status\":\"Other nodes get the image when a container needs it. "
							+ "They could not pull it: b: connection refused\"}",
					"{\"status\":\"Status: Downloaded newer image for x\"}");
	}

	@Test
	void pullWhenAllNodesFailAlikeEndsWithTheErrorOfADaemon() {
		this.nodes.cluster.answers(200,
				"{\"status\":\"1\"}\n{\"errorDetail\":{\"message\":\"cut\"},\"error\":\"cut\"}\n");
		assertThat(text(execute("POST", "/images/create?fromImage=x")).lines()).hasSize(2)
			.last()
			.isEqualTo("{\"errorDetail\":{\"message\":\"cut\"},\"error\":\"cut\"}");
	}

	@Test
	void pullWhenANodeIsLostNamesIt() {
		this.nodes.cluster.answers(200, "{}\n");
		this.nodes.cluster.lose("b");
		EngineResponse response = execute("POST", "/images/create?fromImage=x");
		assertThat(text(response).lines()).hasSize(3);
		assertThat(response.header(EngineResponse.INCOMPLETE)).startsWith("b: lost since");
		assertThat(this.nodes.b.asked).isEmpty();
	}

	@Test
	void pullWhenADaemonHangsLeavesItOutAndNamesIt() {
		this.nodes.cluster.answers(200, "{}\n");
		this.nodes.b.fails(ErrorCode.TIMEOUT);
		EngineRequest pull = request("POST", "/images/create?fromImage=x").withDeadline(Deadline.untilCallerLeaves());
		EngineResponse response = this.table.handler(pull.operation()).execute(pull);
		assertThat(text(response).lines()).hasSize(3);
		assertThat(response.header(EngineResponse.INCOMPLETE)).startsWith("b: its Docker engine has not answered yet");
	}

	@Test
	void pullWhenTheClientNamesANodeGoesThere() {
		execute("POST", "/images/create?fromImage=x&node=c");
		assertThat(this.nodes.c.asked).singleElement()
			.satisfies((asked) -> assertThat(asked.path()).hasToString("/images/create?fromImage=x"));
		assertThat(this.nodes.a.asked).isEmpty();
	}

	@Test
	void importGoesToThisNode() {
		execute("POST", "/images/create?fromSrc=-&repo=x");
		assertThat(this.nodes.a.asked).hasSize(1);
		assertThat(this.nodes.b.asked).isEmpty();
	}

	@Test
	void loadReachesAllNodesAndShowsTheProgressOfOne() {
		Map<String, String> loaded = new ConcurrentHashMap<>();
		this.nodes.engines.forEach((name, engine) -> engine.answers((request) -> {
			loaded.put(name, upload(request));
			return engine.answer(200, "{\"stream\":\"" + name + "\"}\n");
		}));
		String image = "0123456789".repeat(200_000);
		EngineRequest load = request("POST", "/images/load")
			.withStreaming(StreamOptions.of(new ByteArrayInputStream(image.getBytes(StandardCharsets.UTF_8))));
		assertThat(text(this.table.handler(Operations.find("POST", List.of("images", "load"))).execute(load)))
			.isEqualTo("{\"stream\":\"a\"}\n");
		assertThat(loaded).containsExactlyInAnyOrderEntriesOf(Map.of("a", image, "b", image, "c", image));
	}

	@Test
	void loadWhenANodeFailsContinuesAndNamesIt() {
		this.nodes.engines.forEach((name, engine) -> engine.answers((request) -> {
			upload(request);
			return engine.answer(200, "{}\n");
		}));
		this.nodes.c.answers(500, "{\"message\":\"no space\"}");
		String image = "0123456789".repeat(500_000);
		EngineRequest load = request("POST", "/images/load")
			.withStreaming(StreamOptions.of(new ByteArrayInputStream(image.getBytes(StandardCharsets.UTF_8))));
		assertThat(text(this.table.handler(Operations.find("POST", List.of("images", "load"))).execute(load)))
			.isEqualTo("""
					{}
					{"errorDetail":{"message":"c: no space"},"error":"c: no space"}\r
					""");
	}

	@Test
	void loadWhenTheUploadBreaksOffCompletesNowhere() {
		Map<String, String> loaded = new ConcurrentHashMap<>();
		this.nodes.engines.forEach((name, engine) -> engine.answers((request) -> {
			loaded.put(name, upload(request));
			return engine.answer(200, "{}\n");
		}));
		EngineRequest load = request("POST", "/images/load").withStreaming(StreamOptions.of(new InputStream() {

			@Override
			public int read() throws IOException {
				throw new IOException("cut");
			}

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				throw new IOException("cut");
			}

		}));
		Engine handler = this.table.handler(Operations.find("POST", List.of("images", "load")));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> handler.execute(load));
		assertThat(loaded).isEmpty();
	}

	private static String upload(EngineRequest request) {
		StreamOptions streaming = request.streaming();
		InputStream upload = (streaming != null) ? streaming.upload() : null;
		try {
			return (upload != null) ? new String(upload.readAllBytes(), StandardCharsets.UTF_8) : "none";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Test
	void inspectWhenThisNodeHasItAsksNoOtherNode() {
		this.nodes.cluster.answers(200, "{}");
		assertThat(execute("GET", "/images/host:5000/a/b/json").status()).isEqualTo(200);
		assertThat(this.nodes.b.asked).isEmpty();
		assertThat(this.nodes.a.asked).hasSize(2);
	}

	@Test
	void inspectWhenAnotherNodeHasItIsItsAnswer() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.c.answers(200, "{\"Id\":\"i\"}");
		assertThat(text(execute("GET", "/images/a/b/json"))).isEqualTo("{\"Id\":\"i\"}");
	}

	@Test
	void inspectWhenNoNodeHasItNamesTheLostNodes() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.cluster.lose("b");
		EngineResponse response = execute("GET", "/images/x/json");
		assertThat(response.status()).isEqualTo(404);
		assertThat(text(response)).isEqualTo(GONE);
		assertThat(response.header(EngineResponse.INCOMPLETE)).isEqualTo("b: NODE_LOST at b");
	}

	@Test
	void inspectWhenOnlyALostNodeHasItIsNotNotFound() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.a.fails(ErrorCode.NOT_ALL_ASKED);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("GET", "/images/x/json"))
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NOT_ALL_ASKED);
		this.nodes.a.fails(ErrorCode.ENGINE_DOWN);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("GET", "/images/x/json"))
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NOT_FOUND);
	}

	@Test
	void inspectWhenTheOnlyHolderDoesNotAnswerNamesIt() {
		this.nodes.cluster.answers(404, GONE);
		assertThat(execute("GET", "/images/built/json").status()).as("removed a moment ago").isEqualTo(404);
		this.nodes.c.fails(ErrorCode.NODE_LEFT);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("GET", "/images/built/json"))
			.withMessageStartingWith("The newest image built is on c, which does not answer")
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NOT_ALL_ASKED);
		assertThat(execute("GET", "/images/x/json").status()).isEqualTo(404);
	}

	@Test
	void inspectWhenTheDaemonOfThisNodeIsDownUsesAnother() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.a.fails(ErrorCode.ENGINE_DOWN);
		this.nodes.b.answers(200, "{}");
		assertThat(execute("GET", "/images/x/json").node()).hasToString("b");
	}

	@Test
	void saveWhenSeveralImagesAreNamedGoesToANodeThatHasAll() {
		this.nodes.a.answers((request) -> this.nodes.a.answer(request.path().toString().contains("x") ? 200 : 404, ""));
		this.nodes.b.answers((request) -> this.nodes.b.answer(request.path().toString().contains("y") ? 200 : 404, ""));
		this.nodes.c.answers(200, "tar");
		assertThat(execute("GET", "/images/get?names=x&names=y").node()).isEqualTo(C);
	}

	@Test
	void pushGoesToANodeThatHasTheTag() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.c.answers(200, "{}");
		assertThat(execute("POST", "/images/host/x/push?tag=2").node()).isEqualTo(C);
		assertThat(this.nodes.c.asked.getFirst().path()).hasToString("/images/host%2Fx%3A2/json");
	}

	@Test
	void deleteMergesTheRemovedEntries() {
		this.nodes.a.answers(200, "[{\"Untagged\":\"x:1\"},{\"Deleted\":\"1\"}]");
		this.nodes.b.answers(404, GONE);
		this.nodes.c.answers(200, "[{\"Untagged\":\"x:1\"},{\"Deleted\":\"2\"}]");
		EngineResponse response = execute("DELETE", "/images/x");
		assertThat(text(response)).isEqualTo("[{\"Untagged\":\"x:1\"},{\"Deleted\":\"1\"},{\"Deleted\":\"2\"}]");
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
	}

	@Test
	void deleteWhenOneNodeRefusesNamesTheNodes() {
		this.nodes.a.answers(200, "[]");
		this.nodes.b.answers(409, "{\"message\":\"conflict: in use\"}");
		this.nodes.c.answers(404, GONE);
		EngineResponse response = execute("DELETE", "/images/x");
		assertThat(response.status()).isEqualTo(409);
		assertThat(text(response)).isEqualTo("{\"message\":\"conflict: in use (on b; done on a)\"}");
	}

	@Test
	void deleteWhenNoNodeHasItIsNotFound() {
		this.nodes.cluster.answers(404, GONE);
		assertThat(execute("DELETE", "/images/x").status()).isEqualTo(404);
	}

	@Test
	void tagWhenSomeNodesHaveTheImageIsCreated() {
		this.nodes.cluster.answers(201, "");
		this.nodes.c.answers(404, GONE);
		EngineResponse response = execute("POST", "/images/a/x/tag?repo=y&tag=1");
		assertThat(response.status()).isEqualTo(201);
		assertThat(text(response)).isEmpty();
	}

	@Test
	void listWhenANodeHasAnOlderImageUnderATagNamesTheTagApart() {
		this.nodes.a.answers(200, "[{\"Id\":\"new\",\"RepoTags\":[\"old:1\"]}]");
		this.nodes.b.answers(200, "[]");
		this.nodes.c.answers(200, "[{\"Id\":\"old\",\"RepoTags\":[\"old:1\",\"x:1\"]}]");
		assertThat(text(execute("GET", "/images/json")))
			.isEqualTo("[{\"Id\":\"new\",\"RepoTags\":[\"old:1\"],\"Nodes\":[\"a\"]},"
					+ "{\"Id\":\"old\",\"RepoTags\":[\"x:1\"],\"OutdatedTags\":[\"old:1\"],\"Nodes\":[\"c\"]}]");
	}

	@Test
	void buildPrefersThisNodeWhateverTheTag() {
		this.nodes.cluster.answers(200, "{}");
		for (String build : List.of("/build?t=x", "/build?t=y", "/build?t=x&version=2&session=s")) {
			assertThat(execute("POST", build).node()).as(build).isEqualTo(ThreeNodes.A);
		}
		assertThat(this.placed).as("a session is on this node").hasSize(2);
	}

	@Test
	void buildWhenItHasANetworkIsPlacedLikeAContainerInIt() {
		this.nodes.cluster.answers(404, GONE);
		this.nodes.b.answers((request) -> request.path().toString().startsWith("/networks/abc1")
				? this.nodes.b.answer(200, "{\"Name\":\"back\"}") : this.nodes.b.answer(404, GONE));
		execute("POST", "/build?networkmode=abc1");
		execute("POST", "/build?networkmode=container:web");
		execute("POST", "/build");
		assertThat(this.placed).map(Object::toString)
			.containsExactly("{\"HostConfig\":{\"NetworkMode\":\"back\"}}",
					"{\"HostConfig\":{\"NetworkMode\":\"container:web\"}}", "{}");
		assertThat(this.nodes.a.asked.stream().map((asked) -> asked.path().toString()))
			.contains("/build?networkmode=back");
	}

	@Test
	void commitGoesToTheNodeOfTheContainer() {
		this.nodes.a.answers((request) -> this.nodes.b.answer(200, "{\"Id\":\"full\"}"));
		this.nodes.b.answers(201, "{}");
		assertThat(execute("POST", "/commit?container=web&repo=x").status()).isEqualTo(201);
		assertThat(this.nodes.b.asked).singleElement()
			.satisfies((asked) -> assertThat(asked.path()).hasToString("/commit?repo=x&container=full"));
	}

	@Test
	void commitWhenThereIsNoContainerThrowsNotFound() {
		this.nodes.cluster.answers(404, "{\"message\":\"No such container: web\"}");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> execute("POST", "/commit?container=web"))
			.withMessage("No such container: web");
	}

	private EngineResponse execute(String method, String path) {
		return ThreeNodes.execute(this.table, method, path, null);
	}

}
