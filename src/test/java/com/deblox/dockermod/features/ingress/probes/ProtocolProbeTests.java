package com.deblox.dockermod.features.ingress.probes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with ports that always say the same. The tests of Traefik's file probe real
 * servers.
 */
class ProtocolProbeTests {

	@Test
	void findOtherThanNamesGrpcAndRefusesWhatIsNoHttp() throws IOException {
		assertThat(probe("\0\0\0\4\0\0\0\0\0")).contains("h2c");
		assertThat(probe("SSH-2.0-OpenSSH\r\n")).contains("");
		assertThat(probe("")).contains("");
		assertThat(probe("HTTP/1.1 400 Bad Request\r\n")).isEmpty();
	}

	private static Optional<String> probe(String answer) throws IOException {
		try (ServerSocket server = new ServerSocket(TestPorts.reserve(), 0, InetAddress.ofLiteral("127.0.0.1"))) {
			Thread.startVirtualThread(() -> {
				while (!server.isClosed()) {
					try (Socket socket = server.accept()) {
						socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
						socket.shutdownOutput();
						socket.getInputStream().readAllBytes();
					}
					catch (IOException ex) {
						// the probe has read enough
					}
				}
			});
			return new ProtocolProbe("127.0.0.1:" + server.getLocalPort(), "a.test").findOtherThan("http");
		}
	}

}
