package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import com.deblox.dockermod.base.docker.Connection;
import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.connection.NodeAddress;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class BuildRelayTests {

	@ParameterizedTest
	@CsvSource({ "POST /v1.44/build?t=a, POST /v1.44/build?node=node2&t=a", "POST /grpc, POST /grpc?node=node2",
			"POST /session, POST /session?node=node2", "POST /build/prune, POST /build/prune", "GET /info, GET /info" })
	void relayAddsTheTokenAndSendsOnlyBuildsToTheHost(String sent, String received, @TempDir Path folder)
			throws IOException {
		Path socket = folder.resolve("s");
		try (FakeNode node = new FakeNode();
				BuildRelay _ = new BuildRelay(socket, NodeAddress.parse("http://host-a:8080", "node"),
						NodeAddress.parse(node.url(), "node").dialer(null), "secret", "node2");
				Connection docker = Dialer.unix(socket.toString()).dial()) {
			node.on(sent.replaceAll("^\\w+ |\\?.*", ""), (exchange) -> FakeNode.answer(exchange, 200,
					new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
			docker.out()
				.write((sent + " HTTP/1.1\r\nHost: docker\r\nContent-Length: 4\r\n\r\nbody")
					.getBytes(StandardCharsets.UTF_8));
			assertThat(new String(docker.in().readAllBytes(), StandardCharsets.UTF_8)).startsWith("HTTP/1.1 200")
				.contains("body");
			assertThat(node.requests).containsExactly(received);
			assertThat(node.headers.getFirst().toString()).contains("Bearer secret", "host-a:8080");
		}
	}

}
