package com.deblox.dockermod.frontends.api;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TokensController}.
 */
class TokensApiTests extends ServedApi {

	private final OpenApi api = OpenApi.read();

	@Test
	void tokenIsShownOnceAndListedUntilRevoked() {
		JsonNode issued = json(post("/cluster/tokens", """
				{"name": "alice", "role": "viewer", "groups": ["ops", "dev"], "days": 2}"""));
		assertThat(this.api.whyNot(issued, this.api.schema("Token"))).isEmpty();
		assertThat(issued.path("token").asString()).startsWith("ey");
		assertThat(issued.path("role").asString()).isEqualTo("viewer");
		assertThat(issued.path("groups").toString()).isEqualTo("[\"dev\",\"ops\"]");
		HttpResponse<String> list = get("/cluster/tokens");
		assertThat(this.api.whyNot(json(list), this.api.schema("Tokens"))).isEmpty();
		assertThat(list.body()).contains(issued.path("id").asString(), "\"revoked\":false").doesNotContain("\"token\"");
		assertThat(send("DELETE", "/cluster/tokens/" + issued.path("id").asString()).statusCode()).isEqualTo(200);
		assertThat(get("/cluster/tokens").body()).contains("\"revoked\":true");
	}

	@Test
	void previewChecksAsAnIssueDoesAndIssuesNothing() {
		JsonNode preview = json(
				post("/cluster/tokens/preview", "{\"name\": \"previewed\", \"defaultGroup\": \"dev\"}"));
		assertThat(this.api.whyNot(preview, this.api.schema("TokenPreview"))).isEmpty();
		assertThat(preview.propertyNames()).contains("expires").doesNotContain("token", "id");
		assertThat(post("/cluster/tokens/preview", "{\"name\": \"a\", \"days\": 91}").body()).contains("use 1 to 90");
		assertThat(post("/cluster/me/renew/preview").body()).contains("no renewable token");
		assertThat(post("/cluster/shares/preview", "{\"project\": \"previewed\"}").body()).contains("No such project");
		this.containers.put("c1", new ContainerEntry("c1", new NodeName("node1"), List.of("web"), "nginx", "running",
				Map.of(Labels.PROJECT, "previewed"), 10, List.of()));
		assertThat(json(post("/cluster/shares/preview", "{\"project\": \"previewed\"}")).path("role").asString())
			.isEqualTo("reader");
		assertThat(get("/cluster/tokens").body()).doesNotContain("previewed");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                                  | The body is no JSON object: send a JSON object, as in
			[]                                  | The body is no JSON object
			{"name":                            | The body is not JSON
			{}                                  | The name is "": use letters
			{"name": "a", "admin": true}        | The field "admin" is unknown: use name, role, groups, days
			{"name": "a", "role": "root"}       | The field "role" is "root": use admin, user, viewer
			{"name": "a", "role": "reader"}     | makes a reader
			{"name": "a", "renewable": "yes"}   | The field "renewable" is "yes": use true or false
			{"name": "a", "role": "admin", "defaultGroup": "dev"} | only a user has a default group
			{"name": 1}                         | The field "name" is 1: use a string
			{"name": "a", "days": "9"}          | The field "days" is "9": use a whole number
			{"name": "a", "days": 99999999999}  | use 1 to 90
			{"name": "a", "groups": "dev"}      | The field "groups" is "dev": use a list of strings
			{"name": "a", "groups": [1]}        | The field "groups" is [1]: use a list of strings
			""")
	void issueWhenBodyIsWrongNamesRemedy(String body, String sentence) {
		HttpResponse<String> response = post("/cluster/tokens", body);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
		assertThat(json(response).path("error").asString()).contains(sentence);
	}

	@Test
	void meWhenCallerIsNoAdministratorHasNameRoleAndGroups() {
		HttpResponse<String> me = get("/cluster/me", CALLER, "user/alice/dev");
		assertThat(me.body()).isEqualTo("{\"name\":\"alice\",\"role\":\"user\",\"groups\":[\"dev\"],"
				+ "\"may\":[\"view\",\"logs\",\"change\",\"create\",\"terminal\"],\"dockerInstance\":\"node1\"}");
		assertThat(this.api.whyNot(json(me), this.api.schema("Caller"))).isEmpty();
	}

	@Test
	void tokensWhenCallerIsNoAdministratorAreForbidden() {
		Map.of("GET /cluster/tokens", "list the tokens", "POST /cluster/tokens", "issue a token",
				"DELETE /cluster/tokens/bob", "revoke a token")
			.forEach((request, operation) -> {
				String[] words = request.split(" ", 2);
				HttpResponse<String> response = send(words[0], words[1], CALLER, "user/alice/dev");
				assertThat(response.statusCode()).isEqualTo(403);
				assertThat(json(response).path("error").asString())
					.isEqualTo("alice has the role user, and may not " + operation + ": ask an administrator");
			});
	}

}
