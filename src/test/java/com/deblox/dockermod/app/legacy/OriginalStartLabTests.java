package com.deblox.dockermod.app.legacy;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node that is started like DockerMod 1, with the file from its documentation, joins
 * the cluster and reaches its daemon at port 5555.
 */
@Tag("release-variants")
class OriginalStartLabTests extends LabTests {

	private static final Path PRINTED = Path.of("src/test/resources/original/conf.json").toAbsolutePath();

	/** Repairing the lab starts the node normally again. */
	@AfterEach
	void end() {
		lab.run("stop", "node1");
	}

	@Test
	void startWhenOriginalOptionsAreUsedJoinsCluster() {
		breaks("stop", "node1");
		lab.run("start", "node1", "-conf", PRINTED.toString(), "-cluster", "-cluster-host", node1.address());
		awaitWhole();
		JsonNode made = curl("'{\"action\": \"create-container\", \"template\": \"test\", \"instances\": 4}'");
		assertThat(made.path("containers")).hasSize(4)
			.allSatisfy((container) -> assertThat(container.path("statusCode").asInt()).isEqualTo(201))
			.anySatisfy((container) -> assertThat(container.path("dockerInstance").asString()).isEqualTo("node1"));
		assertThat(curl("'{\"action\": \"list-containers\", \"all\": true}'").path("Response").path("Body")).hasSize(4);
		assertThat(lab.run("logs", "node1")).contains("announceInterval of " + PRINTED + " has no counterpart");
	}

	private static JsonNode curl(String data) {
		String host = node1.uri().replace("http://", "dm:" + lab.token() + "@");
		return Http.JSON.readTree(Lab
			.execute(List.of("sh", "-c", "curl -s -X POST --data " + data + " " + host + " | python3 -m json.tool")));
	}

}
