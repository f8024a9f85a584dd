package com.deblox.dockermod.base.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeEndpoint}, as {@link NodeCalls} sees it.
 */
class NodeEndpointTests {

	private static final NodeName NODE = new NodeName("node1");

	private final NodeEndpoint endpoint = new NodeEndpoint(NODE).onIoError("cannot count")
		.verb("count", () -> Map.of("count", 1))
		.verb("fail", () -> {
			throw new IOException("no disk");
		});

	@Test
	void sendWhenTheNodeKnowsTheVerbReturnsJson() {
		EngineResponse response = send("count");
		assertThat(response.header("Content-Type")).isEqualTo("application/json");
		assertThat(response.takeBody()).asString(StandardCharsets.UTF_8).isEqualTo("{\"count\":1}");
	}

	@Test
	void sendWhenTheNodeLacksTheVerbAsksForAnUpgrade() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send("invented"))
			.withMessage("node1 has an older version of DockerMod, which cannot do this: upgrade node1 first")
			.matches((ex) -> ex.errorCode() == ErrorCode.NOT_SUPPORTED);
	}

	@Test
	void sendWhenTheVerbFailsKeepsTheReason() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send("fail"))
			.withMessage("node1 cannot count: no disk");
	}

	private EngineResponse send(String verb) {
		return NodeCalls.send(this.endpoint::answer, NODE, EngineRequest.of("POST",
				DockerPath.of("host", "numbers", verb), RequestContext.ofNode(), Deadline.in(Duration.ofMinutes(1))));
	}

}
