package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests attacks from outside.
 */
class SafetyLabTests extends LabTests {

	private static final String LIST = "{\"action\": \"list-containers\"}";

	@Test
	void requestWhenTokenIsMissingIsRefused() {
		assertThat(Http.send("POST", node1.uri() + "/", LIST).status()).isEqualTo(401);
		assertThat(Http.send("POST", node1.uri() + "/", LIST, "Authorization", basic("dm:wrong")).status())
			.isEqualTo(401);
		assertThat(Http.send("POST", node1.uri() + "/", LIST, "Authorization", "Bearer " + lab.token()).status())
			.isEqualTo(200);
		assertThat(
				Http.send("POST", node1.uri() + "/", LIST, "Authorization", basic("anybody:" + lab.token())).status())
			.isEqualTo(200);
		assertThat(Http.send("GET", node1.uri() + "/actuator/env", null).status()).isEqualTo(401);
		assertThat(Http.send("GET", node1.uri() + "/actuator/health", null).status()).isEqualTo(200);
		assertThat(Http.send("GET", node1.uri() + "/", null).status()).isEqualTo(200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "Origin=https://evil.example", "Origin=null", "Sec-Fetch-Site=cross-site",
			"Sec-Fetch-Site=same-site" })
	void requestWhenOriginIsForeignIsRefusedDespiteToken(String header) {
		String[] pair = header.split("=", 2);
		Answer refused = Http.send("POST", node1.uri() + "/", LIST, "Authorization", "Bearer " + lab.token(), pair[0],
				pair[1]);
		assertThat(refused.status()).isEqualTo(403);
		assertThat(refused.error()).isNotEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "../images/json?x=", "..%2f..%2finfo", "x/../../info", "a\r\nX-Evil: 1", "%2e%2e/info",
			"?all=1", "json#", "create", "json", "prune", ".", "..", "a b", "\u0000" })
	void requestWhenIdContainsPathStaysInItsPath(String id) {
		for (String action : new String[] { "inspect-container", "start-container", "delete-container" }) {
			Answer answer = node1.action(action, "id", id);
			assertThat(answer.status()).as(answer.toString()).isIn(400, 404);
			assertThat(answer.error()).isNotEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "../config/application", "/etc/passwd", "..%2ftest", "test/../test", "test.json", "", "." })
	void createWhenTemplateNameContainsPathIsRefused(String template) {
		Answer answer = node1.action("create-container", "template", template);
		assertThat(answer.status()).isEqualTo(400);
		assertThat(answer.text()).doesNotContain("root:").doesNotContain("secret-file");
		assertThat(idsOfEngines()).isEmpty();
	}

	@Test
	void requestWhenBodyIsFormIgnoresItsFields() {
		String id = node1.create("dockerInstance", "node2");
		assertThat(Http
			.send("POST", node1.uri() + "/containers/" + id + "/rename?name=good&name=other", "name=evil",
					"Authorization", "Bearer " + lab.token(), "Content-Type", "application/x-www-form-urlencoded")
			.status()).isEqualTo(204);
		assertThat(lab.engine("node2").get("/containers/" + id + "/json").json().path("Name").asString())
			.isEqualTo("/good");
	}

	@Test
	void createNetworkWhenSubnetContainsNodeIsRefused() {
		String subnet = node2.address().replaceFirst("\\d+$", "0/24");
		assertThat(lab.docker("node1", "network", "create", "--subnet", subnet, "cuts-off").output())
			.contains("holds the address of node");
		assertThat(lab.docker("node1", "network", "ls", "--quiet", "--filter", "name=cuts-off").output()).isEmpty();
	}

	/** Each costs the node some 70 kB, and it has 256 MB. */
	@ParameterizedTest
	@CsvSource({ "8080, G, 3500", "5701, H, 1000", "5701, '', 1000", "5700, D, 1000" })
	@Tag("release-load")
	void nodeWhenThousandsOfConnectionsAreOpenKeepsServing(int port, String begun, int count) throws IOException {
		long before = lab.nodePid("node1");
		List<Socket> strangers = new ArrayList<>();
		try {
			for (int i = 0; i < count; i++) {
				Socket stranger = new Socket();
				strangers.add(stranger);
				stranger.connect(new InetSocketAddress(node1.address(), port), 10_000);
				stranger.getOutputStream().write(begun.getBytes(StandardCharsets.US_ASCII));
			}
			assertThat(node1.list().status()).isEqualTo(200);
			assertThat(node2.stateOf("node1")).isEqualTo("up");
			assertThat(lab.nodePid("node1")).isEqualTo(before);
		}
		finally {
			for (Socket stranger : strangers) {
				stranger.close();
			}
		}
	}

	@Test
	void nodeListensOnItsOwnAddressAndForCallersOnLoopback() {
		String listening = Lab
			.execute(List.of("nsenter", "-t", String.valueOf(lab.nodePid("node1")), "-n", "ss", "-Hltnp"));
		String own = node1.address();
		assertThat(listening.lines().filter((line) -> line.contains("java")).map((line) -> line.split("\\s+", -1)[3]))
			.hasSizeGreaterThanOrEqualTo(2)
			.allMatch((address) -> address.contains(own + "]:") || address.startsWith(own + ":")
					|| List.of("[::ffff:127.0.0.1]:8080", "[::ffff:127.0.1.1]:8080", "[::ffff:127.0.1.1]:2376")
						.contains(address));
	}

	private static String basic(String pair) {
		return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
	}

}
