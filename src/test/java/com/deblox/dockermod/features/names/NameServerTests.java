package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;

import com.deblox.dockermod.TestPorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link NameServer} and {@link DnsQuestion}, with Java's own DNS client.
 */
class NameServerTests {

	private final NameServer server = open();

	/** The port that is free for TCP can be in use for UDP. */
	private static NameServer open() {
		return Awaitility.await()
			.pollDelay(Duration.ZERO)
			.ignoreExceptions()
			.until(() -> NameServer.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
					null, NameServerTests::answer), Objects::nonNull);
	}

	private static byte[] answer(DnsQuestion question, byte[] query, InetAddress client, boolean isTcp) {
		List<byte[]> records = find(question);
		return (records != null) ? question.answer(records, isTcp) : question.refuse();
	}

	private static @Nullable List<byte[]> find(DnsQuestion question) {
		return switch (question.name()) {
			case "web" -> List.of(new byte[] { 10, 0, 0, 1 });
			case "many" -> IntStream.range(0, 200).mapToObj((i) -> new byte[] { 10, 0, 1, (byte) i }).toList();
			case "1.0.0.10.in-addr.arpa" -> List.of(Objects.requireNonNull(DnsQuestion.encode("web.shop")));
			default -> null;
		};
	}

	@AfterEach
	void close() {
		this.server.close();
	}

	@Test
	void answersAddressesInAnyCaseAndNames() throws NamingException {
		assertThat(ask("WEB", "A")).containsExactly("10.0.0.1");
		assertThat(ask("1.0.0.10.in-addr.arpa", "PTR")).containsExactly("web.shop.");
	}

	@Test
	void answerWhenTooLongForADatagramComesWholeOverTcp() throws NamingException {
		assertThat(ask("many", "A")).hasSize(200).doesNotHaveDuplicates();
	}

	@Test
	void otherNamesAreRefused() {
		assertThatThrownBy(() -> ask("example.org", "A")).hasMessageContaining("response code 5");
	}

	@Test
	void secondServerOnThePortTakesOver() throws IOException {
		try (NameServer next = NameServer.open(
				new InetSocketAddress(InetAddress.getLoopbackAddress(), this.server.port()), null,
				NameServerTests::answer)) {
			this.server.close();
			Awaitility.await().ignoreExceptions().until(() -> ask(next, "web", "A").equals(List.of("10.0.0.1")));
		}
	}

	private List<String> ask(String name, String type) throws NamingException {
		return ask(this.server, name, type);
	}

	@SuppressWarnings("BanJNDI")
	private static List<String> ask(NameServer server, String name, String type) throws NamingException {
		InitialDirContext client = new InitialDirContext();
		try {
			return Collections
				.list(client.getAttributes("dns://127.0.0.1:" + server.port() + "/" + name, new String[] { type })
					.get(type)
					.getAll())
				.stream()
				.map(String::valueOf)
				.toList();
		}
		finally {
			client.close();
		}
	}

}
