package com.deblox.dockermod.core.recreation;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NetworkEndpoints}. The first network is {@code a}.
 */
class NetworkEndpointsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"a": {}, "b": {}}                                              | ''     | b
			{"a": {"Aliases": ["db"]}, "b": {}}                             | a      | b
			{"a": {}, "b": {}, "lan": {"MacAddress": "02:00:00:00:00:07"}}  | a lan  | b
			""")
	void takeFromKeepsTheFirstNetworkBesideAnyOther(String endpoints, String created, String later) {
		ObjectNode spec = spec(endpoints);
		assertThat(NetworkEndpoints.takeFrom(spec).others().propertyNames()).containsExactly(later);
		assertThat(String.join(" ", spec.at("/NetworkingConfig/EndpointsConfig").propertyNames())).isEqualTo(created);
	}

	private static ObjectNode spec(String endpoints) {
		return (ObjectNode) JsonMapper.shared().readTree("""
				{"HostConfig": {"NetworkMode": "a"}, "NetworkingConfig": {"EndpointsConfig": %s}}
				""".formatted(endpoints));
	}

}
