package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class ForeignLabelsTests {

	private static final Map<String, Middleware> STORED = Map.of("small", new Middleware("small", "{\"compress\": {}}"),
			"office", new Middleware("office", "{\"ipAllowList\": {\"sourceRange\": [\"192.0.2.1\"]}}"));

	@ParameterizedTest
	@ValueSource(strings = { "traefik.http.middlewares.a.basicauth.users=ada:hash",
			"traefik.http.middlewares.a.basicAuth.usersFile=/hash", "traefik.http.middlewares.a.forwardauth.address=b",
			"traefik.http.middlewares.a.ipwhitelist.sourcerange=10.0.0.0/8", "traefik.frontend.auth.basic=ada:hash",
			"traefik.http.routers.a.middlewares=authelia@docker", "caddy.basicauth.ada=hash",
			"caddy_0.1_forward_auth=b",
			"traefik.http.routers.a.middlewares=b,c traefik.http.middlewares.b.compress=true",
			"traefik.http.routers.a.middlewares=b@file traefik.http.middlewares.b.compress=true",
			"traefik.http.routers.a.middlewares=b dockermod.middlewares=small",
			"traefik.http.routers.a.middlewares=b dockermod.domain.x=a.test/x dockermod.middlewares.x=office",

			"traefik.http.routers.a.middlewares=b dockermod.middlewares=" })
	void createWhenOnlyAnotherProxyWouldProtectTheSiteWarns(String labels) {
		assertThat(warnings(labels)).singleElement()
			.asString()
			.contains("open to everybody", labels.substring(0, labels.indexOf('=')))
			.doesNotContain("hash");
	}

	@ParameterizedTest
	@ValueSource(strings = { "traefik.enable=true traefik.http.routers.basicauth.rule=Host(`a.test`)",
			"traefik.http.routers.frontend.entrypoints=web", "traefik.http.routers.a.middlewares=",
			"traefik.http.routers.a.middlewares=B@docker traefik.http.middlewares.B.redirectScheme.scheme=https",
			"traefik.http.routers.a.middlewares=b dockermod.middlewares=small,office",
			"traefik.http.routers.a.middlewares=b dockermod.middlewares=office dockermod.domain.x=a.test/x dockermod.middlewares.x=",
			"traefik.http.routers.a.middlewares=b dockermod.domain=" })
	void createWhenNoProtectionIsLostDoesNotWarn(String labels) {
		assertThat(warnings(labels)).isEmpty();
	}

	@Test
	void createWhenANamedRouteReplacesTheAllowListWarns() {
		String labels = "dockermod.middlewares=office dockermod.domain.x=x.test dockermod.middlewares.x=small";
		assertThat(warnings(labels)).singleElement()
			.asString()
			.contains("x.test is not behind office", "write office,small");
		assertThat(warnings(labels + " traefik.http.routers.a.middlewares=b"))
			.anyMatch((text) -> text.contains("open to everybody"));
		assertThat(warnings(labels + ",office")).isEmpty();
	}

	private static List<String> warnings(String text) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		ObjectNode labels = spec.putObject("Labels").put(Labels.DOMAIN, "a.test");
		Stream.of(text.split(" ", -1))
			.map((label) -> label.split("=", 2))
			.forEach((label) -> labels.put(label[0], label[1]));
		return LabelWarnings.find(DockerObject.of(spec), STORED::get);
	}

}
