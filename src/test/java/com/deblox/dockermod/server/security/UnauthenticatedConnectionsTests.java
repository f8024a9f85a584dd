package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The node closes connections when too many of them show no token.
 */
class UnauthenticatedConnectionsTests {

	private final UnauthenticatedConnections connections = new UnauthenticatedConnections(4);

	private final List<Socket> clients = new ArrayList<>();

	private final List<SocketChannel> accepted = new ArrayList<>();

	private ServerSocketChannel port;

	@BeforeEach
	void listen() throws IOException {
		this.port = ServerSocketChannel.open()
			.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()));
	}

	@AfterEach
	void close() throws IOException {
		this.port.close();
		for (Socket client : this.clients) {
			client.close();
		}
		for (SocketChannel channel : this.accepted) {
			channel.close();
		}
	}

	@Test
	void connectionWhenThereAreTooManyClosesTheOldest() throws IOException {
		for (int i = 0; i < 8; i++) {
			connect();
		}
		assertThat(this.clients.get(0).getInputStream().read()).isEqualTo(-1);
		assertThat(this.clients.get(1).getInputStream().read()).isEqualTo(-1);
		assertIsOpen(this.clients.get(2));
	}

	@Test
	void connectionOfAKnownCallerIsNeverClosed() throws IOException {
		connect();
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setRemoteAddr(this.clients.getFirst().getLocalAddress().getHostAddress());
		request.setRemotePort(this.clients.getFirst().getLocalPort());
		this.connections.authenticated(request);
		for (int i = 0; i < 8; i++) {
			connect();
		}
		assertIsOpen(this.clients.getFirst());
	}

	@Test
	void connectionThatHasEndedTakesNoPlace() throws IOException {
		connect();
		for (int i = 0; i < 8; i++) {
			connect();
			this.accepted.getLast().close();
		}
		assertIsOpen(this.clients.getFirst());
	}

	private void connect() throws IOException {
		this.clients.add(new Socket(InetAddress.getLoopbackAddress(), this.port.socket().getLocalPort()));
		this.accepted.add(this.port.accept());
		this.connections.accepted(this.accepted.getLast());
	}

	private static void assertIsOpen(Socket client) throws IOException {
		client.setSoTimeout(50);
		assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(() -> client.getInputStream().read());
	}

}
