package com.deblox.dockermod.frontends.dockerapi;

import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.base.engine.Requests.text;
import static com.deblox.dockermod.frontends.dockerapi.ThreeNodes.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Prunes and disk usage of all nodes.
 */
class SumHandlerTests {

	private final ThreeNodes nodes = new ThreeNodes();

	private final SumHandler prune = SumHandler.prune(this.nodes.cluster);

	@Test
	void pruneJoinsTheRemovedAndSumsTheSpace() {
		this.nodes.a.answers(200, "{\"ContainersDeleted\":[\"1\"],\"SpaceReclaimed\":3000000000}");
		this.nodes.b.answers(200, "{\"ContainersDeleted\":null,\"SpaceReclaimed\":0}");
		this.nodes.c.answers(200, "{\"ContainersDeleted\":[\"2\"],\"SpaceReclaimed\":5}");
		EngineResponse response = this.prune.execute(request("POST", "/containers/prune"));
		assertThat(text(response)).isEqualTo("{\"ContainersDeleted\":[\"1\",\"2\"],\"SpaceReclaimed\":3000000005}");
		assertThat(response.header(EngineResponse.INCOMPLETE)).isNull();
	}

	@Test
	void pruneWhenSeveralNodesRemoveAnImageListsItOnce() {
		this.nodes.a.answers(200, "{\"ImagesDeleted\":[{\"Deleted\":\"i\"}],\"SpaceReclaimed\":1}");
		this.nodes.b.answers(200, "{\"ImagesDeleted\":[{\"Deleted\":\"i\"},{\"Deleted\":\"k\"}],\"SpaceReclaimed\":2}");
		this.nodes.c.answers(200, "{\"ImagesDeleted\":null,\"SpaceReclaimed\":0}");
		assertThat(text(this.prune.execute(request("POST", "/images/prune"))))
			.isEqualTo("{\"ImagesDeleted\":[{\"Deleted\":\"i\"},{\"Deleted\":\"k\"}],\"SpaceReclaimed\":3}");
	}

	@Test
	void pruneWhenClientCanReadAStreamIsStillOneReport() {
		this.nodes.a.answers(200, "{\"VolumesDeleted\":[\"a\"],\"SpaceReclaimed\":1}");
		this.nodes.b.answers(200, "{\"VolumesDeleted\":null,\"SpaceReclaimed\":0}");
		this.nodes.c.answers(200, "{\"VolumesDeleted\":null,\"SpaceReclaimed\":0}");
		assertThat(text(this.prune.execute(request("POST", "/volumes/prune?stream=true&filters=x"))))
			.isEqualTo("{\"VolumesDeleted\":[\"a\"],\"SpaceReclaimed\":1}");
		assertThat(this.nodes.a.asked.getLast().path()).hasToString("/volumes/prune?filters=x");
	}

	@Test
	void pruneWhenClientNamesNodesReachesOnlyThem() {
		this.nodes.cluster.answers(200, "{}");
		this.prune.execute(request("POST", "/images/prune?filters={\"node\":{\"b\":true},\"until\":{\"1h\":true}}"));
		this.prune.execute(request("POST", "/build/prune?node=c"));
		for (String wrong : List.of("[\"b\",\"nobody\"]", "\"b\"")) {
			assertThatExceptionOfType(EngineException.class).isThrownBy(
					() -> this.prune.execute(request("POST", "/images/prune?filters={\"node\":" + wrong + "}")));
		}
		assertThat(this.nodes.a.asked).isEmpty();
		assertThat(this.nodes.b.asked).extracting((asked) -> asked.path().parameter("filters"))
			.containsExactly("{\"until\":{\"1h\":true}}");
		assertThat(this.nodes.c.asked).extracting((asked) -> asked.path().toString()).containsExactly("/build/prune");
	}

	@Test
	void pruneWhenNothingWasRemovedIsNull() {
		this.nodes.a.answers(200, "{\"NetworksDeleted\":null}");
		this.nodes.b.answers(200, "{\"NetworksDeleted\":null}");
		this.nodes.c.answers(200, "{\"NetworksDeleted\":null}");
		assertThat(text(this.prune.execute(request("POST", "/networks/prune"))))
			.isEqualTo("{\"NetworksDeleted\":null}");
	}

	@Test
	void pruneWhenANodeRefusesNamesIt() {
		this.nodes.a.answers(200, "{\"NetworksDeleted\":[\"net\"]}");
		this.nodes.b.answers(409, "{\"message\":\"a prune operation is already running\"}");
		this.nodes.c.answers(200, "{\"NetworksDeleted\":[\"net\"]}");
		EngineResponse response = this.prune.execute(request("POST", "/networks/prune"));
		assertThat(text(response)).isEqualTo("{\"NetworksDeleted\":[\"net\"]}");
		assertThat(response.header(EngineResponse.INCOMPLETE)).isEqualTo("b: a prune operation is already running");
	}

	@Test
	void pruneWhenAllNodesFailThrowsTheFailureOfThisNode() {
		this.nodes.a.fails(ErrorCode.ENGINE_DOWN);
		this.nodes.b.answers(409, "{}");
		this.nodes.c.fails(ErrorCode.NODE_LOST);
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.prune.execute(request("POST", "/networks/prune")))
			.withMessage("ENGINE_DOWN at a");
	}

	@Test
	void diskUsageShowsTheNodeOfEachItem() {
		this.nodes.a.answers(200, """
				{"LayersSize":10,"Images":[{"Id":"i"}],"ImageUsage":{"TotalSize":1,"Items":[1.50]}}""");
		this.nodes.b.answers(200, """
				{"LayersSize":20,"Images":[{"Id":"i"}],"ImageUsage":{"TotalSize":2,"Items":[2]},"New":true}""");
		this.nodes.c.answers(200, "{\"LayersSize\":0,\"Images\":[]}");
		assertThat(text(SumHandler.diskUsage(this.nodes.cluster).execute(request("GET", "/system/df")))).isEqualTo("""
				{"LayersSize":30,"Images":[{"Id":"i","Nodes":["a"]},{"Id":"i","Nodes":["b"]}],\
				"ImageUsage":{"TotalSize":3,"Items":[1.50,2]},"New":true}""");
	}

}
