package com.deblox.dockermod.features.deploys;

import java.util.List;

import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The refusals of the node that received the request. {@code WebUiComposeLabTests} runs
 * compose.
 */
class ProjectsControllerTests extends ServedApi {

	@ParameterizedTest
	@CsvSource({ "GET, ''", "GET, /shop/files", "DELETE, /shop/files", "POST, /shop/check", "POST, /shop/up",
			"POST, /shop/purge", "POST, /shop/purge/preview", "POST, /shop/down", "POST, /shop/down/preview",
			"GET, /shop/progress", "POST, /shop/deploy", "POST, /shop/deploy/preview", "POST, /shop/rollback",
			"POST, /shop/rollback/preview", "GET, /shop/deploys", "POST, /shop/run" })
	void requestWhenFromViewerIsRefused(String method, String path) {
		assertThat(as("viewer/vera/", method, "/cluster/projects" + path).statusCode()).isEqualTo(403);
	}

	@Test
	void runWhenAFieldIsWrongNamesIt() {
		assertThat(post("/cluster/projects/shop/run", "{}").body()).contains("service", "is missing");
		assertThat(post("/cluster/projects/shop/run", "{\"privileged\": true}").body()).contains("is unknown");
		assertThat(post("/cluster/projects/shop/run", "{\"command\": \"ls\"}").body()).contains("an array of texts");
	}

	@ParameterizedTest
	@CsvSource({ "GET, files", "DELETE, files", "GET, deploys", "GET, runs", "POST, run", "POST, turn",
			"POST, rollback", "POST, restart/preview", "POST, down", "POST, purge", "POST, blobs" })
	void requestWhenAUserNamesAnotherOwnerIsRefused(String method, String path) {
		assertThat(as("user/bob/", method, "/cluster/projects/shop/" + path + "?owner=ann").body())
			.contains("may not use the projects of another owner");
	}

	@Test
	void checkWhenHomeIsOlderNamesIt() {
		this.node.engine.answers(404, "{\"message\": \"page not found\"}");
		for (String verb : List.of("check", "down/preview", "purge", "deploy/preview")) {
			assertThat(post("/cluster/projects/shop/" + verb, "{}").body()).as(verb).contains("upgrade node1 first");
		}
	}

	@Test
	void checkWhenNameOrSizeIsWrongSaysWhatIsAllowed() {
		assertThat(post("/cluster/projects/Shop/check", "{}").body()).contains("lower-case letters");
		assertThat(post("/cluster/projects/shop/check", "x".repeat(300_001)).body()).contains("120000 bytes");
	}

}
