package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProxyRelay} and {@link ProxyTunnel}. The test plays the builder and
 * the daemon's proxy.
 */
class ProxyRelayTests {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private static final int PATIENCE = 60_000;

	private static final String LOGIN = "Proxy-Authorization: Basic bWU6aHVudGVyMg==\r\n";

	private static final String TUNNEL = "CONNECT registry.test:443 HTTP/1.1\r\nHost: registry.test:443\r\n";

	private ServerSocket proxy;

	private ProxyRelay relay;

	private String secret;

	@BeforeEach
	void open() throws IOException {
		this.proxy = new ServerSocket(TestPorts.reserve(), 5, LOOPBACK);
		this.proxy.setSoTimeout(PATIENCE);
		this.relay = relayTo(this.proxy.getLocalPort());
		this.secret = secretOf(this.relay);
	}

	@AfterEach
	void close() throws IOException {
		this.relay.close();
		this.proxy.close();
	}

	@Test
	void tunnelGetsTheLoginAndEndsWithTheRelay() throws IOException {
		try (Socket builder = send(this.relay, TUNNEL + this.secret + "\r\n"); Socket atProxy = accept()) {
			assertReads(atProxy, TUNNEL + LOGIN + "\r\n");
			write(atProxy, "HTTP/1.1 200 Connection established\r\n\r\nhello");
			assertReads(builder, "HTTP/1.1 200 OK\r\n\r\nhello");
			write(builder, "world");
			assertReads(atProxy, "world");
			this.relay.close();
			assertThat(rest(builder)).isEmpty();
			assertThat(rest(atProxy)).isEmpty();
		}
	}

	@Test
	void proxyGetsNoHeaderOfTheBuilder() throws IOException {
		String request = "CONNECT own.test:5000 HTTP/1.1\r\nHost: other\r\nContent-Length: 9\r\n";
		try (Socket builder = send(this.relay, request + this.secret + "\r\n"); Socket atProxy = accept()) {
			assertReads(atProxy, "CONNECT own.test:5000 HTTP/1.1\r\nHost: own.test:5000\r\n" + LOGIN + "\r\n");
			atProxy.shutdownOutput();
			assertThat(rest(builder)).startsWith("HTTP/1.1 502 The node gets no answer from the proxy ");
		}
	}

	@Test
	void refusalOfTheProxyLosesAPageThatShowsTheLogin() throws IOException {
		try (Socket builder = send(this.relay, TUNNEL + this.secret + "\r\n"); Socket atProxy = accept()) {
			write(atProxy, "HTTP/1.1 407 No\r\n" + LOGIN + "Content-Length: " + LOGIN.length() + "\r\n\r\n" + LOGIN);
			assertThat(rest(builder)).startsWith("HTTP/1.1 502 ")
				.contains("answers 407", "check the login")
				.doesNotContain("Basic");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TRACE http://registry.test:443", "GET http://registry.test:443",
			"CONNECT registry.test:2375", "CONNECT registry.test:2375/:443", "CONNECT own.test:5001" })
	void otherRequestIsRefused(String request) throws IOException {
		try (Socket builder = send(this.relay, request + " HTTP/1.1\r\n" + this.secret + "\r\n")) {
			assertThat(rest(builder)).startsWith("HTTP/1.1 403 ");
		}
	}

	@Test
	void requestWithoutTheSecretOfThisBuilderIsRefused() throws IOException {
		try (ProxyRelay other = relayTo(this.proxy.getLocalPort());
				Socket without = send(this.relay, TUNNEL + "\r\n");
				Socket wrong = send(this.relay, TUNNEL + secretOf(other) + "\r\n")) {
			assertThat(rest(without)).startsWith("HTTP/1.1 407 ").contains("Proxy-Authenticate: Basic");
			assertThat(rest(wrong)).startsWith("HTTP/1.1 407 ");
		}
	}

	@Test
	void idleConnectionsOfOthersMakeRoomForTheBuilder() throws IOException {
		List<Socket> idle = new ArrayList<>();
		try (Socket first = send(this.relay, TUNNEL + this.secret + "\r\n"); Socket firstAtProxy = accept()) {
			assertReads(firstAtProxy, TUNNEL + LOGIN + "\r\n");
			write(firstAtProxy, "HTTP/1.1 200 OK\r\n\r\n");
			while (idle.size() < ProxyRelay.MOST_TUNNELS) {
				idle.add(send(this.relay, ""));
			}
			try (Socket _ = send(this.relay, TUNNEL + this.secret + "\r\n"); Socket atProxy = accept()) {
				assertReads(atProxy, TUNNEL + LOGIN + "\r\n");
			}
			write(firstAtProxy, "hello");
			assertReads(first, "HTTP/1.1 200 OK\r\n\r\nhello");
		}
		finally {
			for (Socket socket : idle) {
				socket.close();
			}
		}
	}

	private static ProxyRelay relayTo(int port) {
		return new ProxyRelay(
				new ProxyRelay.Upstream(new InetSocketAddress(LOOPBACK, port), ProxyMessages.basic("me:hunter2")),
				Set.of("own.test:5000"), LOOPBACK);
	}

	private static String secretOf(ProxyRelay relay) {
		return "Proxy-Authorization: " + ProxyMessages.basic(URI.create(relay.address()).getUserInfo()) + "\r\n";
	}

	private static Socket send(ProxyRelay relay, String text) throws IOException {
		Socket socket = new Socket(LOOPBACK, URI.create(relay.address()).getPort());
		socket.setSoTimeout(PATIENCE);
		write(socket, text);
		return socket;
	}

	private Socket accept() throws IOException {
		Socket socket = this.proxy.accept();
		socket.setSoTimeout(PATIENCE);
		return socket;
	}

	private static void write(Socket socket, String text) throws IOException {
		socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
	}

	private static void assertReads(Socket socket, String text) throws IOException {
		InputStream in = socket.getInputStream();
		assertThat(new String(in.readNBytes(text.length()), StandardCharsets.ISO_8859_1)).isEqualTo(text);
	}

	private static String rest(Socket socket) throws IOException {
		return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
	}

}
