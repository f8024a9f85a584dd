package com.deblox.dockermod.features.history;

import java.util.Map;

import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HistoryController}.
 */
class HistoryControllerTests extends ServedApi {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			200 | {"step":10}                  | "step":10
			403 | {"message":"not allowed"}    | "notice":"not allowed"
			""")
	void readHasPartOfEachNodeOrWhyItLacks(int status, String body, String expected) {
		this.node.engine.answers(status, body);
		assertThat(get("/cluster/history").body()).contains("\"dockerInstance\":\"node1\"", expected);
	}

	@Test
	void reasonWhenNodeKeepsNoHistoryAsksForAnUpgrade() {
		Node old = NodeFixtures.lacking("old", Capability.HISTORY);
		assertThat(HistoryController.reason(old, new NodeResponse.Answered(old.name(), 404, Map.of(), new byte[0])))
			.startsWith("old has an older version of DockerMod, which keeps no history");
	}

}
