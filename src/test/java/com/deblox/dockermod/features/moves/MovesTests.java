package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.routing.Cluster;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Moves}.
 */
class MovesTests {

	private static final String VOLUMES = """
			{"Volumes": [{"Name": "free", "Labels": {"%1$s": "shop"}}, {"Name": "used", "Labels": {"%1$s": "shop"}}]}"""
		.formatted(Labels.MOVED);

	@Test
	void previewCleanWhenAContainerHasAVolumeNamesItAndDeletesNothing() {
		List<String> methods = new ArrayList<>();
		Cluster cluster = mock();
		given(cluster.executeOn(any(), any())).willAnswer((call) -> {
			EngineRequest request = call.getArgument(1);
			methods.add(request.method());
			String path = request.path().toString();
			String body = path.startsWith("/volumes") ? VOLUMES
					: path.contains("used") ? "[{\"Names\": [\"/reader\"]}]" : "[]";
			return List.of(new NodeResponse.Answered(new NodeName("node1"), 200, Map.of(), Requests.bytes(body)));
		});
		JsonNode preview = new Moves(cluster, mock(), mock()).previewClean("shop", Requests.ORIGIN);
		assertThat(preview.path("removed").findValuesAsString("name")).containsExactly("free");
		assertThat(preview.path("complete").asBoolean(true)).isFalse();
		assertThat(preview.path("errors").toString()).contains("reader on node1 uses the volume used");
		assertThat(methods).doesNotContain("DELETE");
	}

}
