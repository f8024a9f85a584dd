package com.deblox.dockermod;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@EnabledOnOs(OS.LINUX)
class TestPortsTests {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	@Test
	void reserveGivesAPortThatStaysBoundAndRefusesBetweenItsServers() throws IOException {
		int port = TestPorts.reserve();
		for (int i = 0; i < 2; i++) {
			try (Socket other = new Socket()) {
				assertThatExceptionOfType(BindException.class)
					.isThrownBy(() -> other.bind(new InetSocketAddress(LOOPBACK, port)));
			}
			assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> new Socket(LOOPBACK, port).close());
			try (ServerSocket _ = new ServerSocket(port, 1, LOOPBACK)) {
				new Socket(LOOPBACK, port).close();
			}
		}
	}

}
