package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class EchoTests {

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource({ "1450, 1450, 1450", "1450, 1350, 1345", "8950, 1450, 1415", "1450, 0, 0" })
	void measureFindsNearlyTheLargestPacketThatPasses(int mtu, int limit, int least) throws IOException {
		NameZone zone = new NameZone(() -> NameTable.NONE, Set::of, 0, InstantSource.system());
		try (DatagramSocket link = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
			Thread.startVirtualThread(() -> answer(link, zone, limit));
			// a busy machine can be too slow for one measurement
			await().atMost(Duration.ofMinutes(1))
				.pollDelay(Duration.ZERO)
				.untilAsserted(() -> assertThat(Echo.measure((InetSocketAddress) link.getLocalSocketAddress(), mtu))
					.isBetween(least, limit));
		}
	}

	private static void answer(DatagramSocket link, NameZone zone, int limit) {
		try {
			while (true) {
				DatagramPacket packet = new DatagramPacket(new byte[9000], 9000);
				link.receive(packet);
				byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
				byte[] answer = zone.answer(Objects.requireNonNull(DnsQuestion.read(query)), query, packet.getAddress(),
						false);
				if (answer.length == query.length && query.length + 28 <= limit) {
					link.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
				}
			}
		}
		catch (IOException ex) {
			// the test has closed the socket
		}
	}

}
