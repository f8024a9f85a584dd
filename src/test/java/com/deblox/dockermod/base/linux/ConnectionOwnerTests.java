package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the kernel names the user of a connection, and that no connection without a
 * process counts as root's.
 */
@EnabledOnOs(OS.LINUX)
class ConnectionOwnerTests {

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "::1" })
	void ofWhenConnectionIsOpenIsThisUser(String address) throws IOException {
		try (Connection connection = new Connection(address)) {
			ConnectionOwner owner = connection.owner();
			assertThat(owner).isNotNull()
				.extracting(ConnectionOwner::user)
				.isEqualTo(((Number) Files.getAttribute(Path.of("/proc/self"), "unix:uid")).longValue());
		}
	}

	@Test
	void ofWhenClientSendsNoMoreIsThisUser() throws IOException {
		try (Connection connection = new Connection("127.0.0.1")) {
			connection.client.shutdownOutput();
			assertThat(connection.owner()).isNotNull();
		}
	}

	/** The kernel says root of all connections that no program has any more. */
	@Test
	void ofWhenClientHasClosedIsNobody() throws IOException {
		try (Connection connection = new Connection("127.0.0.1")) {
			connection.client.close();
			assertThat(connection.owner()).isNull();
		}
	}

	@Test
	void ofWhenThereIsNoConnectionIsNobody() throws IOException {
		try (ServerSocket listening = new ServerSocket(TestPorts.reserve(), 1, InetAddress.ofLiteral("127.0.0.1"))) {
			InetSocketAddress server = (InetSocketAddress) listening.getLocalSocketAddress();
			assertThat(ConnectionOwner.of(server, new InetSocketAddress(server.getAddress(), 1))).isNull();
		}
	}

	@Slow
	@Test
	void readWhenAnswerIsAnyBytesIsAnOwnerOrAnError() {
		long seed = QuickRun.seed();
		Random random = new Random(seed);
		for (int i = 0; i < 20_000; i++) {
			byte[] answer = new byte[random.nextInt(140)];
			random.nextBytes(answer);
			ByteBuffer buffer = ByteBuffer.wrap(answer).order(ByteOrder.nativeOrder());
			if (answer.length >= 6 && random.nextBoolean()) {
				buffer.putInt(0, answer.length).putShort(4, (short) 20);
			}
			try {
				ConnectionOwner.read(answer);
			}
			catch (IOException ex) {
				assertThat(ex).as("seed %d, answer %d", seed, i).hasMessageContaining("of the kernel");
			}
		}
	}

	@Test
	void readWhenKernelReportsAnErrorSaysItsNumber() {
		ByteBuffer answer = ByteBuffer.allocate(36).order(ByteOrder.nativeOrder());
		answer.putInt(36).putShort((short) 2).putShort((short) 0).putLong(0).putInt(-1);
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> ConnectionOwner.read(answer.array()))
			.withMessage("error 1 of the kernel");
	}

	private static final class Connection implements AutoCloseable {

		private final ServerSocket listening;

		private final Socket client;

		private final Socket server;

		private final InetSocketAddress clientAddress;

		Connection(String address) throws IOException {
			this.listening = new ServerSocket(TestPorts.reserve(), 1, InetAddress.ofLiteral(address));
			this.client = new Socket(this.listening.getInetAddress(), this.listening.getLocalPort());
			this.clientAddress = (InetSocketAddress) this.client.getLocalSocketAddress();
			this.server = this.listening.accept();
		}

		@Nullable ConnectionOwner owner() throws IOException {
			return ConnectionOwner.of(this.clientAddress, (InetSocketAddress) this.server.getLocalSocketAddress());
		}

		@Override
		public void close() throws IOException {
			this.client.close();
			this.server.close();
			this.listening.close();
		}

	}

}
