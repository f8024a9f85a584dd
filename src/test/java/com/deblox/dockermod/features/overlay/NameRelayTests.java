package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link NameRelay} and its process, with a server that never reads.
 */
@EnabledOnOs(OS.LINUX)
class NameRelayTests {

	private final DatagramSocket hanging = open("127.0.53.1", 0);

	private final DatagramSocket substitute = open("127.0.53.2", 0);

	private final NameRelay relay = new NameRelay(this.hanging.getLocalPort(), this.substitute.getLocalPort());

	private final List<NameRelay.Route> routes = List
		.of(new NameRelay.Route("id", "127.0.53.1", "127.0.53.2", List.of("127.0.53.9", "127.0.53.64/26")));

	NameRelayTests() throws IOException {
	}

	@AfterEach
	void close() {
		this.relay.close();
		this.hanging.close();
		this.substitute.close();
	}

	@Test
	void unreadQuestionsOfOwnContainersGetTheAnswersOfTheSubstitute() throws IOException {
		List<String> passedOn = new CopyOnWriteArrayList<>();
		Thread.ofVirtual().start(() -> echo(passedOn));
		this.relay.update(this.routes);
		try (DatagramSocket stranger = open("127.0.53.128", 0)) {
			for (String address : List.of("127.0.53.9", "127.0.53.127")) {
				try (DatagramSocket client = open(address, 0)) {
					client.setSoTimeout(2000);
					// on a busy machine, an answer can be too late for the relay
					await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
						ask(stranger, "stranger");
						ask(client, address);
						return text(receive(client)).equals(address);
					});
				}
			}
		}
		assertThat(passedOn).doesNotContain("stranger");
	}

	private void echo(List<String> questions) {
		try {
			while (true) {
				DatagramPacket question = receive(this.substitute);
				questions.add(text(question));
				this.substitute.send(question);
			}
		}
		catch (IOException ex) {
			// the test has closed the socket
		}
	}

	@Test
	void processKeepsNoOtherSocketComesBackAndEndsWithItsLastRoute() throws IOException {
		try (ServerSocket other = new ServerSocket(TestPorts.reserve())) {
			assertThat(other.isBound()).isTrue();
			this.relay.update(this.routes);
			await().ignoreExceptions().until(() -> files(processes().getFirst()) == 4);
		}
		ProcessHandle first = processes().getFirst();
		this.relay.update(this.routes);
		assertThat(processes()).containsExactly(first);
		first.destroyForcibly();
		await().until(() -> {
			this.relay.update(this.routes);
			return processes().stream().anyMatch((process) -> !process.equals(first));
		});
		ProcessHandle second = processes().getFirst();
		this.relay.update(List.of());
		assertThat(List.of(first, second)).noneMatch(ProcessHandle::isAlive);
	}

	private static List<ProcessHandle> processes() {
		return ProcessHandle.current().children().filter(NameRelayTests::isRelay).toList();
	}

	private static boolean isRelay(ProcessHandle process) {
		try {
			return Files.readString(Path.of("/proc/" + process.pid(), "cmdline")).startsWith("dockermod-name-relay");
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** The count includes the three standard streams. */
	private static long files(ProcessHandle process) throws IOException {
		try (Stream<Path> files = Files.list(Path.of("/proc/" + process.pid(), "fd"))) {
			return files.count();
		}
	}

	private static DatagramSocket open(String address, int port) throws IOException {
		DatagramSocket socket = DatagramChannel.open(StandardProtocolFamily.INET).socket();
		socket.bind(new InetSocketAddress(address, port));
		return socket;
	}

	private void ask(DatagramSocket client, String question) throws IOException {
		byte[] bytes = question.getBytes(StandardCharsets.UTF_8);
		client.send(new DatagramPacket(bytes, bytes.length, this.hanging.getLocalSocketAddress()));
	}

	private static DatagramPacket receive(DatagramSocket socket) throws IOException {
		DatagramPacket packet = new DatagramPacket(new byte[100], 100);
		socket.receive(packet);
		return packet;
	}

	private static String text(DatagramPacket packet) {
		return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
	}

}
