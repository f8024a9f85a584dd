package com.deblox.dockermod.cli.connection;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class UnknownRouteTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			POST | cluster/future       | 404 | which lacks this feature: upgrade it first
			POST | cluster/nodes/node9  | 405 | which lacks this feature: upgrade it first
			GET  | cluster/nodes/node9  | 404 | Its own words
			GET  | containers/web/json  | 404 | Its own words
			POST | cluster/future       | 409 | Its own words
			""")
	void exchangeSaysToUpgradeOnlyIfTheNodeLacksTheRoute(String method, String path, int status, String message) {
		try (FakeNode node = new FakeNode().routes("\"/cluster/nodes/{name}\": {\"get\": {}}")
			.error("/" + path, status, "{\"error\": \"Its own words\"}")) {
			NodeAddress address = NodeAddress.parse(node.url(), "The node");
			try (NodeClient client = new NodeClient(address, address.dialer(null, null), null)) {
				assertThatExceptionOfType(CommandException.class)
					.isThrownBy(() -> client.exchange(method, DockerPath.of(path.split("/", -1)), null))
					.withMessageEndingWith(message);
			}
		}
	}

}
