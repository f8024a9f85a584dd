package com.deblox.dockermod.cluster.transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** Replays recorded connections and datagrams of released nodes. */
class ReleasedTransportTests {

	@Test
	void acceptAnswersAReleasedHello() throws Exception {
		for (Sample sample : Released.samples("handshake")) {
			NodeHandshake.Session accepted = accept(sample);
			assertThat(accepted.answer()).hasSameSizeAs(sample.bytes("answer"))
				.startsWith(Arrays.copyOf(sample.bytes("answer"), NodeHandshake.PREFIX));
			assertThatNoException().isThrownBy(() -> connect(sample).finish(accepted.answer()));
		}
	}

	@Test
	void streamSendsAndReadsTheReleasedRecords() throws Exception {
		for (Sample sample : Released.samples("handshake")) {
			NodeHandshake.Session accepted = accept(sample);
			sample.pin("answer", accepted::answer);
			sample.pin("pong", () -> send(accepted, "pong"));
			NodeHandshake.Session session = connect(sample).finish(sample.bytes("answer"));
			sample.assertKept("ping", Base64.getEncoder().encodeToString(send(session, "ping")));
			try (SecureConnection connection = open(session, sample.bytes("pong"), OutputStream.nullOutputStream())) {
				assertThat(connection.in().readAllBytes()).as(sample.origin()).isEqualTo(Requests.bytes("pong"));
			}
		}
	}

	private static byte[] send(NodeHandshake.Session session, String text) throws Exception {
		ByteArrayOutputStream sent = new ByteArrayOutputStream();
		try (SecureConnection connection = open(session, new byte[0], sent)) {
			connection.out().write(Requests.bytes(text));
			connection.shutdownOutput();
			return sent.toByteArray();
		}
	}

	private static SecureConnection open(NodeHandshake.Session session, byte[] received, OutputStream sent)
			throws Exception {
		Socket socket = mock();
		when(socket.getInputStream()).thenReturn(new ByteArrayInputStream(received));
		when(socket.getOutputStream()).thenReturn(sent);
		Runnable proven = () -> {
		};
		return ReflectionUtils
			.accessibleConstructor(SecureConnection.class, Socket.class, NodeHandshake.Session.class, Runnable.class)
			.newInstance(socket, session, proven);
	}

	@Test
	void memberReadsTheReleasedRecords() throws Exception {
		for (Sample sample : Released.samples("handshake")) {
			RecordDecoder decoder = new RecordDecoder(connect(sample).finish(sample.bytes("answer")).receiver(), () -> {
			});
			byte[] plain = new byte[4];
			decoder.src(ByteBuffer.allocate(RecordEncoder.LENGTH).put(sample.bytes("pong")));
			decoder.dst(ByteBuffer.wrap(plain));
			decoder.onRead();
			assertThat(plain).as(sample.origin()).isEqualTo(Requests.bytes("pong"));
		}
	}

	@Test
	void multicastKeepsItsEncryption() throws IOException {
		MulticastCipher cipher = new MulticastCipher(Released.SECRET::multicastKeys, Released.CLOCK);
		for (Sample sample : Released.samples("multicast")) {
			byte[] today = cipher.encryptor().process(Requests.bytes("ping"));
			sample.pin("written", () -> today);
			assertThat(today).hasSameSizeAs(sample.bytes("written"));
			assertThat(cipher.decryptor().process(sample.bytes("written"))).as(sample.origin())
				.isEqualTo(Requests.bytes("ping"))
				.isEqualTo(cipher.decryptor().process(today));
		}
	}

	private static NodeHandshake.Session accept(Sample sample) throws Exception {
		return NodeHandshake.accept(Released.SECRET.connectionKeys(), purpose(sample), sample.bytes("hello"));
	}

	/** Starts a handshake with the recorded key, so that the recorded answer fits. */
	private static NodeHandshake connect(Sample sample) throws GeneralSecurityException {
		NodeHandshake handshake = NodeHandshake.connect(Released.SECRET.connectionKeys().getFirst(), purpose(sample));
		KeyFactory keys = KeyFactory.getInstance("X25519");
		Object noise = Objects.requireNonNull(ReflectionTestUtils.getField(handshake, "noise"));
		ReflectionTestUtils.setField(noise, "ephemeral",
				new KeyPair(keys.generatePublic(new X509EncodedKeySpec(sample.bytes("public"))),
						keys.generatePrivate(new PKCS8EncodedKeySpec(sample.bytes("private")))));
		assertThat(handshake.hello()).as(sample.origin()).isEqualTo(sample.bytes("hello"));
		return handshake;
	}

	private static NodeHandshake.Purpose purpose(Sample sample) {
		return NodeHandshake.Purpose.valueOf(sample.text("purpose"));
	}

}
