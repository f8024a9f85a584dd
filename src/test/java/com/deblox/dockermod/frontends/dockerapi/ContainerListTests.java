package com.deblox.dockermod.frontends.dockerapi;

import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.placement.Locations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.base.engine.Requests.text;
import static com.deblox.dockermod.frontends.dockerapi.ThreeNodes.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The containers of all nodes in one list.
 */
class ContainerListTests {

	private final ThreeNodes nodes = new ThreeNodes();

	private final ContainerList list = this.nodes.containerList();

	@BeforeEach
	void begin() {
		this.nodes.cluster.answers(200, "[]");
	}

	@Test
	void executeMergesAllNodesTheNewestFirst() {
		this.nodes.a.answers(200,
				"""
						[{"Id":"1","Names":["/web"],"Created":10,"Ports":[{"IP":"0.0.0.0","PublicPort":80}],"Big":12345678901234567890}]""");
		this.nodes.b.answers(200,
				"""
						[{"Id":"2","Names":["/web"],"Created":30,"Ports":[]},{"Id":"3","Names":["/db"],"Created":20,"Ports":[]}]""");
		EngineResponse response = list("all=1");
		assertThat(text(response))
			.isEqualTo("[{\"Id\":\"2\",\"Names\":[\"/b/web\"],\"Created\":30,\"Ports\":[],\"Nodes\":[\"b\"]},"
					+ "{\"Id\":\"3\",\"Names\":[\"/db\"],\"Created\":20,\"Ports\":[],\"Nodes\":[\"b\"]},"
					+ "{\"Id\":\"1\",\"Names\":[\"/a/web\"],\"Created\":10,\"Ports\":[{\"IP\":\"10.0.0.1\",\"PublicPort\":80}],"
					+ "\"Big\":12345678901234567890,\"Nodes\":[\"a\"]}]");
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
	}

	@Test
	void executeWhenHostIsLostShowsItsContainersOnlyAmongAll() {
		this.nodes.locations.containers.put("db", IndexFixtures.entry("d1", "b", "db"));
		assertThat(text(list("all=1"))).isEqualTo("[]");
		this.nodes.cluster.lose("b");
		for (String query : List.of("all=1", "all=true&filters={\"name\":[\"^/d\"],\"id\":[\"d\"]}")) {
			assertThat(text(list(query))).contains("[\"/db\"]", "\"Host Down (b is lost)\"", "\"Nodes\":[\"b\"]");
		}
		for (String query : List.of("all=0", "all=1&limit=1", "all=1&filters={\"label\":[\"a\"]}",
				"all=1&filters={\"status\":[\"dead\"]}", "all=1&filters={\"name\":[\"web\"]}")) {
			assertThat(text(list(query))).as(query).isEqualTo("[]");
		}
	}

	@Test
	void executeWhenHostsBeganProjectApartShowsTheCopyOfTheAskedNode() {
		this.nodes.locations.copies.put("shop", new Locations.ProjectCopy("shop", ThreeNodes.A));
		this.nodes.a.answers(200, "[{\"Id\":\"1\",\"Created\":10,\"Labels\":{}}]");
		this.nodes.b.answers(200, "[{\"Id\":\"2\",\"Created\":30,\"Labels\":{\"a\":\"b\"}},"
				+ "{\"Id\":\"3\",\"Created\":20,\"Labels\":{\"dockermod.home\":\"a\"}}]");
		assertThat(text(list("filters=%7B%22label%22%3A%7B%22com.docker.compose.project%3Dshop%22%3Atrue%7D%7D")))
			.contains("\"1\"", "\"3\"")
			.doesNotContain("\"2\"");
		assertThat(text(list("all=1"))).contains("\"1\"", "\"2\"", "\"3\"");
	}

	@Test
	void executeWhenAHostReturnsWithAReplacedContainerHidesItFromCompose() {
		this.nodes.locations.superseded.add("2");
		this.nodes.a.answers(200, "[{\"Id\":\"1\",\"Names\":[\"/web\"]}]");
		this.nodes.b.answers(200, "[{\"Id\":\"2\",\"Names\":[\"/web\"]}]");
		assertThat(text(list("filters=%7B%22label%22%3A%7B%22com.docker.compose.project%3Dshop%22%3Atrue%7D%7D")))
			.contains("\"/web\"")
			.doesNotContain("\"2\"");
		assertThat(text(list("all=1"))).contains("\"1\"", "\"2\"");
	}

	/** A reused container of Testcontainers is that of this host. */
	@Test
	void executeWhenAToolLooksForItsLabelShowsThisNode() {
		this.nodes.a.answers(200, "[{\"Id\":\"1\",\"Created\":10,\"Labels\":{}}]");
		this.nodes.b.answers(200, "[{\"Id\":\"2\",\"Created\":30,\"Labels\":{}}]");
		assertThat(
				text(list("limit=1&filters=%7B%22label%22%3A%5B%22a%3Db%22%2C%22org.testcontainers.hash%3D1%22%5D%7D")))
			.contains("\"1\"")
			.doesNotContain("\"2\"");
	}

	@Test
	void executeWhenLimitedHasTheNewestOfAllNodes() {
		this.nodes.a.answers(200, "[{\"Id\":\"1\",\"Created\":10}]");
		this.nodes.b.answers(200, "[{\"Id\":\"2\",\"Created\":30}]");
		assertThat(text(list("limit=1"))).contains("\"2\"").doesNotContain("\"1\"");
	}

	@Test
	void executeWhenANodeSendsInvalidJsonShowsTheOthersAndNamesIt() {
		this.nodes.a.answers(200, "[{\"Id\":\"1\",\"Created\":10}]");
		this.nodes.b.answers(200, "[{\"Id\" 2}]");
		EngineResponse response = list("all=1");
		assertThat(text(response)).isEqualTo("[{\"Id\":\"1\",\"Created\":10,\"Nodes\":[\"a\"]}]");
		assertThat(response.header(EngineResponse.INCOMPLETE)).startsWith("b: ");
	}

	@Test
	void executeWhenANodeFailsNamesItWithoutBreakingTheHeader() {
		this.nodes.b.answers((request) -> {
			throw new EngineException(ErrorCode.NODE_LOST, new NodeName("b"), "b is lost\r\nX: y");
		});
		EngineResponse response = list("all=1");
		assertThat(response.status()).isEqualTo(200);
		assertThat(response.header(EngineResponse.INCOMPLETE)).isEqualTo("b: b is lost  X: y");
	}

	@Test
	void executeWhenAHostRefusesAUserByItsLimitsFails() {
		this.nodes.a.answers(200, "[]");
		this.nodes.b.fails(ErrorCode.ANSWER_TOO_LARGE);
		EngineRequest request = EngineRequest.of("GET", DockerPath.of("containers", "json"), Requests.ofUser("ada"),
				Deadline.untilCallerLeaves());

		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.nodes.containerList().execute(request))
			.withMessageContaining("ANSWER_TOO_LARGE at b");
	}

	@Test
	void executeWhenNoNodeAnswersThrowsTheFailureOfThisNode() {
		this.nodes.engines.values().forEach((engine) -> engine.fails(ErrorCode.ENGINE_DOWN));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> list("all=1"))
			.withMessage("ENGINE_DOWN at a");
	}

	@Test
	void executeWhenADaemonRefusesTheRequestIsItsRefusal() {
		this.nodes.b.answers(400, "{\"message\":\"Invalid filter\"}");
		EngineResponse response = list("filters=x");
		assertThat(response.status()).isEqualTo(400);
		assertThat(text(response)).contains("Invalid filter");
	}

	private EngineResponse list(String query) {
		return this.list.execute(request("GET", "/containers/json?" + query));
	}

}
