package com.deblox.dockermod.overlay;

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
import java.util.List;
import java.util.stream.Stream;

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

	private final DatagramSocket substitute = open("127.0.53.2", this.hanging.getLocalPort());

	private final NameRelay relay = new NameRelay(this.hanging.getLocalPort());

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
		try (DatagramSocket stranger = open("127.0.53.128", 0);
				DatagramSocket fixed = open("127.0.53.9", 0);
				DatagramSocket inSlice = open("127.0.53.127", 0)) {
			ask(stranger, "stranger");
			ask(fixed, "fixed");
			ask(inSlice, "in the slice");
			this.relay.update(this.routes);
			for (String expected : List.of("fixed", "in the slice")) {
				DatagramPacket question = receive(this.substitute);
				this.substitute.send(question);
				assertThat(text(question)).isEqualTo(expected);
			}
			assertThat(text(receive(fixed))).isEqualTo("fixed");
			assertThat(text(receive(inSlice))).isEqualTo("in the slice");
		}
	}

	@Test
	void processKeepsNoOtherSocketComesBackAndEndsWithItsLastRoute() throws IOException {
		try (ServerSocket other = new ServerSocket(0)) {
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
		socket.setSoTimeout(30_000);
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
