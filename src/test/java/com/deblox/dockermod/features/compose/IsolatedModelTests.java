package com.deblox.dockermod.features.compose;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link IsolatedModel}.
 */
class IsolatedModelTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			'privileged': true                                          | has privileged
			'network_mode': 'host'                                      | has network_mode: host
			'pid': 'container:shop-db-1'                                | has pid: container:shop-db-1
			'volumes_from': ['container:shop-db-1']                     | has volumes_from: container:shop-db-1
			'network_mode': 'service:vpn'                               | shares a namespace or volumes with vpn
			'devices': [{'source': '/dev/sda'}]                         | has devices
			'cap_add': ['cap_sys_admin']                                | has the capability SYS_ADMIN
			'post_start': [{'privileged': true}]                        | has a privileged hook
			'volumes': [{'type': 'bind', 'source': '/run/docker.sock'}] | mounts /run/docker.sock
			""")
	void isolateWhenServiceReachesItsHostRefusesUnlessItIsSkipped(String setting, String reason) {
		String model = "{'services': {'web': {" + setting
				+ "}, 'job': {'depends_on': {'web': {}}, 'links': ['web:site']}}}";
		assertThatThrownBy(() -> isolate(model)).hasMessageContaining("The service web " + reason)
			.hasMessageEndingWith("--skip web");
		assertThat(isolate(model, "web").toString()).doesNotContain("web");
	}

	@Test
	void isolateDropsWhatLeadsToTheOriginalOrOutside() {
		JsonNode copy = isolate(
				"""
						{'name': 'shop', 'services': {'web': {'build': {}, 'ports': [{'published': '80'}], 'container_name': 'front',
						'privileged': false, 'logging': {'driver': 'gelf'}, 'networks': {'proxy': {'ipv4_address': '10.0.0.2'}},
						'environment': {'reschedule:on-node-failure': null, 'A': '$$b'},
						'labels': {'dockermod.domain': 'a.test', 'traefik.enable': 'true', 'dockermod.backup.load': 'cat'}}},
						'networks': {'proxy': {'external': true, 'name': 'proxy'}}}""");
		assertThat(copy.toString()).doesNotContain("ports", "gelf", "10.0.0.2", "reschedule", "a.test", "traefik",
				"external", "\"name\"", "build");
		assertThat(copy.at("/services/web").toString()).contains("\"aliases\":[\"front\",\"shop-web-1\"]",
				"\"image\":\"shop-web\"", "$$b", "dockermod.backup.load");
		assertThat(copy.path("networks")).hasSize(2).allMatch((network) -> network.path("internal").asBoolean());
	}

	@Test
	void isolateLeavesNoPathOfTheHostAndNoNameOfAVolume() {
		JsonNode copy = isolate(
				"""
						{'services': {'web': {'secrets': [{'source': 'key'}], 'configs': [{'source': 'site'}], 'volumes': [
						{'type': 'bind', 'source': '/srv/a$$b', 'target': '/a'}, {'type': 'bind', 'source': '/left', 'target': '/b'},
						{'type': 'volume', 'source': 'disk', 'target': '/c'}, {'type': 'volume', 'source': 'nfs', 'target': '/d'}]}},
						'volumes': {'disk': {'driver_opts': {'o': 'bind', 'device': '/srv/disk'}}, 'nfs': {'name': 'x', 'external': true}},
						'secrets': {'key': {'file': '/srv/key'}}, 'configs': {'site': {'file': '/stored/site'}}}""");
		assertThat(copy.at("/services/web/volumes").findValuesAsString("subpath")).containsExactly("srv/a$$b",
				"srv/disk", "srv/key");
		assertThat(copy.at("/services/web/volumes").findValuesAsString("target")).containsExactly("/a", "/c", "/d",
				"/run/secrets/key");
		assertThat(copy.path("volumes")).hasSize(3).allMatch((volume) -> volume.size() == 1 && volume.has("labels"));
		assertThat(copy.findValuesAsString("file")).containsExactly("/copy/stored/site");
	}

	private static JsonNode isolate(String model, String... skipped) {
		IsolatedModel.Sources sources = new IsolatedModel.Sources() {

			@Override
			public boolean isLeft(String path) {
				return path.equals("/left");
			}

			@Override
			public @Nullable String stored(String path) {
				return path.startsWith("/stored/") ? "/copy" + path : null;
			}

			@Override
			public @Nullable String saved(String path) {
				return path.startsWith("/srv/") ? path : null;
			}

		};
		return JsonMapper.shared()
			.readTree(new IsolatedModel(JsonMapper.shared().readValue(model.replace('\'', '"'), ObjectNode.class),
					"shop", sources)
				.isolate(List.of(skipped)));
	}

}
