package com.deblox.dockermod.cluster.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.cluster.transport.NodeHandshake.Purpose;
import com.deblox.dockermod.cluster.transport.RefusedHandshakeException.Reason;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link SecureConnection} and {@link StreamPort}.
 */
class SecureConnectionTests {

	private static final ClusterSecret SECRET = new ClusterSecret("what both nodes know");

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final DeadlineWatch watch = new DeadlineWatch();

	private final StreamPort port = new StreamPort(SECRET, this.watch, new RefusedConnections());

	private InetSocketAddress address;

	@BeforeEach
	void open() {
		this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), this.port.open("127.0.0.1", 0));
	}

	@AfterEach
	void close() throws IOException {
		this.port.close();
		this.watch.close();
	}

	@Test
	void streamWhenSecretsAreEqualCarriesBothDirections() throws IOException {
		this.port.serve(SecureConnectionTests::echo);
		try (SecureConnection connection = connect(SECRET, this.address)) {
			byte[] sent = "much ".repeat(100_000).getBytes(StandardCharsets.UTF_8);
			Thread.ofVirtual().start(() -> quietly(() -> {
				connection.out().write(sent);
				connection.shutdownOutput();
			}));
			assertThat(connection.in().readAllBytes()).isEqualTo(sent);
			assertThat(connection.in().read()).isEqualTo(-1);
		}
	}

	@Test
	void connectWithoutSecretTrustsProgramsOfTheSameUser() throws IOException {
		ClusterSecret none = new ClusterSecret(null);
		try (StreamPort open = new StreamPort(none, this.watch, new RefusedConnections())) {
			InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(),
					open.open("127.0.0.1", 0));
			open.serve(SecureConnectionTests::echo);
			try (SecureConnection connection = connect(none, address)) {
				connection.out().write(1);
				connection.shutdownOutput();
				assertThat(connection.in().readAllBytes()).containsExactly(1);
			}
		}
	}

	@Test
	void streamWhenNetworkIsRecordedRevealsNothing() throws IOException {
		this.port.serve(SecureConnectionTests::echo);
		try (RecordingProxy proxy = new RecordingProxy(this.address.getPort());
				SecureConnection connection = connect(SECRET, proxy.address())) {
			connection.out().write("PASSWORD=hunter2".getBytes(StandardCharsets.UTF_8));
			connection.shutdownOutput();
			assertThat(connection.in().readAllBytes()).asString().isEqualTo("PASSWORD=hunter2");
			assertThat(proxy.recorded()).startsWith("DM").doesNotContain("PASSWORD").doesNotContain("hunter2");
		}
	}

	@Test
	void readWhenStreamIsChangedThrows() throws IOException {
		this.port.serve(SecureConnectionTests::echo);
		try (RecordingProxy proxy = new RecordingProxy(this.address.getPort());
				SecureConnection connection = connect(SECRET, proxy.address())) {
			proxy.change();
			connection.out().write("rm -r old".getBytes(StandardCharsets.UTF_8));
			assertThatIOException().isThrownBy(() -> connection.in().readAllBytes());
		}
	}

	@Test
	void readWhenStreamIsCutThrows() throws IOException {
		this.port.serve((connection) -> quietly(() -> connection.out().write(1)));
		try (SecureConnection connection = connect(SECRET, this.address)) {
			assertThatExceptionOfType(EOFException.class).isThrownBy(() -> connection.in().readAllBytes());
		}
	}

	@Test
	void connectWhenSecretDiffersThrows() {
		this.port.serve(SecureConnectionTests::echo);
		assertThatExceptionOfType(RefusedHandshakeException.class)
			.isThrownBy(() -> connect(new ClusterSecret("what a stranger made up"), this.address))
			.withMessage("has another secret than this node: give both the same dockermod.security.secret")
			.extracting(RefusedHandshakeException::reason)
			.isEqualTo(Reason.OTHER_SECRET);
	}

	@Test
	void acceptWhenSecretIsBeingReplacedAcceptsBoth() throws RefusedHandshakeException {
		byte[] old = SECRET.connectionKeys().getFirst();
		byte[] today = new ClusterSecret("the new secret, of today").connectionKeys().getFirst();
		for (byte[] key : List.of(old, today)) {
			NodeHandshake node = NodeHandshake.connect(key, Purpose.STREAMS);
			node.finish(NodeHandshake.accept(List.of(today, old), Purpose.STREAMS, node.hello()).answer());
		}
	}

	@Test
	void acceptWhenPurposeDiffersThrows() {
		List<byte[]> keys = SECRET.connectionKeys();
		byte[] hello = NodeHandshake.connect(keys.getFirst(), Purpose.STREAMS).hello();
		assertThatExceptionOfType(RefusedHandshakeException.class)
			.isThrownBy(() -> NodeHandshake.accept(keys, Purpose.MEMBERS, hello));
	}

	@Test
	void connectWhenStrangersHoldAllPlacesSucceeds() throws IOException {
		this.port.serve(SecureConnectionTests::echo);
		List<Socket> strangers = new ArrayList<>();
		try {
			for (int i = 0; i < UnprovenConnections.LIMIT + 100; i++) {
				strangers.add(new Socket(this.address.getAddress(), this.address.getPort()));
			}
			try (SecureConnection connection = connect(SECRET, this.address)) {
				connection.shutdownOutput();
				assertThat(connection.in().read()).isEqualTo(-1);
			}
			assertThat(strangers.getFirst().getInputStream().read()).as("the oldest made room").isEqualTo(-1);
		}
		finally {
			for (Socket stranger : strangers) {
				stranger.close();
			}
		}
	}

	@Slow
	@Test
	void acceptWhenOtherSideIsSilentClosesConnection() throws IOException {
		this.port.serve(SecureConnectionTests::echo);
		try (Socket stranger = new Socket(this.address.getAddress(), this.address.getPort())) {
			stranger.getOutputStream().write("DM".getBytes(StandardCharsets.US_ASCII));
			assertThat(stranger.getInputStream().read()).isEqualTo(-1);
		}
	}

	private static SecureConnection connect(ClusterSecret secret, InetSocketAddress address) throws IOException {
		return SecureConnection.connect(address, secret, TIMEOUT);
	}

	private static void echo(SecureConnection connection) {
		quietly(() -> {
			connection.in().transferTo(connection.out());
			connection.shutdownOutput();
			connection.awaitClose();
		});
	}

	private static void quietly(Work work) {
		try {
			work.run();
		}
		catch (IOException ex) {
			// what the other side sees is what counts
		}
	}

	@FunctionalInterface
	private interface Work {

		void run() throws IOException;

	}

}
