package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class OneOffContainersTests {

	@Test
	void isBeingSavedOnlyWhileAHelperMountsItsAnonymousVolume() {
		JsonNode mounting = JsonMapper.shared()
			.valueToTree(Map.of("Mounts", List.of(Map.of("Type", "volume", "Name", "a".repeat(64)))));
		FakeEngine engine = new FakeEngine("node1");
		EngineClient client = new EngineClient(engine, Requests.ORIGIN);
		engine.answers(200, "[" + mounting + "]");
		assertThat(OneOffContainers.isBeingSaved(new ContainerDetails(mounting), client)).isTrue();
		engine.answers(200, "[{}]");
		assertThat(OneOffContainers.isBeingSaved(new ContainerDetails(mounting), client)).isFalse();
	}

}
