package com.deblox.dockermod.frontends.webui;

import java.net.InetAddress;
import java.net.URI;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.TestNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class WebUiAddressesTests {

	private static TestNode node1;

	@BeforeAll
	static void start() {
		node1 = TestNode.start("node1", null);
	}

	@AfterAll
	static void stop() {
		node1.close();
	}

	@ParameterizedTest
	@CsvSource({ ", false, , http://10.0.0.1:8080", "0.0.0.0, true, , https://10.0.0.1:8080",
			"192.168.1.10, false, , http://192.168.1.10:8080", "fd00::1, false, , http://[fd00:0:0:0:0:0:0:1]:8080",
			"127.0.0.1, false, , ''", "127.0.0.1, false, https://node1.example.com, https://node1.example.com" })
	void ownIsWhereOtherHostsReachThePage(@Nullable String listening, boolean tls, @Nullable URI configured,
			String expected) {
		ServerProperties server = new ServerProperties();
		server.setAddress((listening != null) ? InetAddress.ofLiteral(listening) : null);
		if (tls) {
			Ssl ssl = new Ssl();
			ssl.setBundle("any");
			server.setSsl(ssl);
		}
		assertThat(new WebUiAddresses(configured, server, false, node1.nodes).own("10.0.0.1:8080")).isEqualTo(expected);
	}

	@Slow
	@Test
	void othersAreTheNodesWithAPage() {
		try (TestNode node2 = TestNode.start("node2", node1); TestNode node3 = TestNode.start("node3", node1)) {
			node1.membership.publishPage((address) -> "http://node1");
			node3.membership.publishPage((address) -> "http://node3");
			WebUiAddresses addresses = new WebUiAddresses(null, new ServerProperties(), false, node2.nodes);
			await().untilAsserted(() -> assertThat(addresses.others()).containsExactly("http://node3", "http://node1"));
		}
	}

}
