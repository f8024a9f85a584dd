package com.deblox.dockermod.features.updates;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RegistriesApiTests extends ServedApi {

	private static final String PATH = "/cluster/registries/registry.example.com:5000";

	@Test
	void loginIsListedWithoutItsSecretUntilItIsRemoved() {
		assertThat(put(PATH, "{\"username\": \"ada\", \"password\": \"hidden\"}").statusCode()).isEqualTo(200);
		assertThat(get("/cluster/registries").body()).contains("registry.example.com:5000").doesNotContain("hidden");
		assertThat(send("DELETE", PATH).body()).isEqualToIgnoringWhitespace("{\"registries\":[]}");
		assertThat(send("DELETE", PATH).statusCode()).isEqualTo(404);
	}

	@Test
	void storeWhenInputIsWrongRefusesItWithoutQuotingIt() {
		assertThat(put(PATH, "{\"password\": hidden}").body()).contains("is no login").doesNotContain("hidden");
		assertThat(put("/cluster/registries/ada", "{\"auth\": \"YTpi\"}").body()).contains("is no registry");
	}

	private HttpResponse<String> put(String path, String body) {
		return send(request("PUT", path).PUT(HttpRequest.BodyPublishers.ofString(body)).build());
	}

}
