package com.deblox.dockermod.features.builds.grpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Calls through a relay, and a server that gets other bytes than HTTP/2.
 */
@Timeout(30)
class GrpcCallTests {

	private static ProtoMessage ask(Http2Connection server, ProtoMessage request) throws IOException {
		try (GrpcCall call = GrpcCall.open(server, "/echo", Map.of())) {
			call.write(request, true);
			ProtoMessage answer = Objects.requireNonNull(call.read());
			assertThat(call.read()).isNull();
			assertThat(call.failure()).isNull();
			return answer;
		}
	}

	/** The messages are larger than the windows, and a call that nobody reads is open. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2 })
	void messagesOfAnySizeArriveWholeSideBySide(long seed) throws IOException {
		try (Http2Connection echo = GrpcWire
			.to((call, stream) -> GrpcWire.succeed(stream, Objects.requireNonNull(call.read())));
				Http2Connection relay = GrpcWire.to((call, stream) -> call.relayTo(echo));
				GrpcCall unread = GrpcCall.open(relay, "/echo", Map.of())) {
			unread.write(new ProtoMessage().add(1, new byte[3_000_000]), true);
			new Random(seed).ints(8, 0, 21).parallel().forEach((bits) -> {
				byte[] bytes = new byte[(1 << bits) - 1];
				new Random(bits).nextBytes(bytes);
				assertThatCode(
						() -> assertThat(Arrays.mismatch(ask(relay, new ProtoMessage().add(1, bytes)).bytes(1), bytes))
							.isEqualTo(-1))
					.doesNotThrowAnyException();
			});
		}
	}

	@Test
	void clientThatNeedsMoreThanTheBudgetGetsNoMoreCalls() throws IOException {
		AtomicInteger held = new AtomicInteger();
		CompletableFuture<IOException> refused = new CompletableFuture<>();
		try (Http2Connection server = GrpcWire.to((call, stream) -> {
			try {
				call.read();
				held.incrementAndGet();
				refused.join();
			}
			catch (IOException ex) {
				refused.complete(ex);
			}
		})) {
			assertThatIOException().isThrownBy(() -> {
				for (int i = 0; i < 100; i++) {
					GrpcCall.open(server, "/large", Map.of())
						.write(new ProtoMessage().add(1, new byte[3_000_000]), false);
				}
			});
			assertThat(held).hasValueBetween(1, GrpcWire.BUDGET / 3_000_000 / 4);
		}
	}

	@Test
	void errorArrivesWithLongHeaders() throws IOException {
		String sentence = "x".repeat(3 * Http2Codec.LARGEST_FRAME);
		try (Http2Connection server = GrpcWire
			.to((call, stream) -> call.fail(GrpcCall.PERMISSION_DENIED, call.method() + sentence));
				Http2Connection relay = GrpcWire.to((call, stream) -> call.relayTo(server));
				GrpcCall call = GrpcCall.open(relay, "m", Map.of())) {
			assertThat(call.read()).isNull();
			assertThat(call.failure()).isEqualTo("m" + sentence);
		}
	}

	@Test
	void clientThatLeavesCancelsTheCallBehindTheRelay() throws IOException {
		CompletableFuture<Boolean> begun = new CompletableFuture<>();
		CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
		try (Http2Connection server = GrpcWire.to((call, stream) -> {
			stream.onCancel(() -> cancelled.complete(true));
			begun.complete(true);
			cancelled.join();
		})) {
			try (Http2Connection relay = GrpcWire.to((call, stream) -> call.relayTo(server))) {
				GrpcCall.open(relay, "/long", Map.of()).write(new ProtoMessage(), true);
				begun.join();
			}
			assertThat(cancelled).succeedsWithin(Duration.ofSeconds(30));
			assertThat(server.isOpen()).isTrue();
		}
	}

	/** All clients of a user share the connection to the builder. */
	@Test
	void cancelWhenWritersWaitForTheWindowLeavesTheConnectionsOpen() throws IOException {
		ProtoMessage large = new ProtoMessage().add(1, new byte[2_000_000]);
		try (Http2Connection server = GrpcWire
			.to((call, stream) -> GrpcWire.succeed(stream, new ProtoMessage(), large, large));
				Http2Connection relay = GrpcWire.to((call, stream) -> call.relayTo(server))) {
			for (int i = 0; i < 4; i++) {
				try (GrpcCall call = GrpcCall.open(relay, "/large", Map.of())) {
					assertThat(call.read()).isNotNull();
					assertThat(call.read()).isNotNull();
				}
			}
			assertThat(List.of(server, relay)).allMatch(Http2Connection::isOpen);
		}
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void anyFramesEndTheConnectionAndAllItsCalls(long seed) {
		Random random = new Random(seed);
		for (int i = 0; i < 200; i++) {
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			bytes.writeBytes(greeting());
			// the header ":method: POST"
			bytes.writeBytes(frame(1, 4, 1, new byte[] { (byte) 0x83 }));
			for (int frames = random.nextInt(8); frames > 0; frames--) {
				byte[] payload = new byte[random.nextInt(13)];
				random.nextBytes(payload);
				bytes.writeBytes(frame(random.nextInt(11), random.nextInt(64), random.nextInt(4), payload));
			}
			CountDownLatch ended = new CountDownLatch(2);
			Http2Connection.serve(new ByteArrayInputStream(bytes.toByteArray()), OutputStream.nullOutputStream(),
					new MemoryBudget(GrpcWire.BUDGET), ended::countDown, (stream) -> {
						var _ = catchThrowable(new GrpcCall(stream)::read);
						ended.countDown();
					});
			assertThatCode(() -> assertThat(ended.await(30, TimeUnit.SECONDS)).as("seed %d", seed).isTrue())
				.doesNotThrowAnyException();
		}
	}

	@Test
	void clientThatReadsNoRepliesLosesTheConnection() throws IOException {
		Pipe up = Pipe.open();
		Pipe down = Pipe.open();
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		try (OutputStream client = Channels.newOutputStream(up.sink()); var _ = down.source(); var _ = down.sink()) {
			Http2Connection.serve(Channels.newInputStream(up.source()), Channels.newOutputStream(down.sink()),
					new MemoryBudget(GrpcWire.BUDGET), () -> {
						closed.complete(true);
						GrpcWire.close(up.source(), down.sink());
					}, Http2Stream::close);
			client.write(greeting());
			assertThatIOException().isThrownBy(() -> {
				for (int pings = 0; pings < 200_000; pings++) {
					client.write(frame(6, 0, 0, new byte[8]));
				}
			});
			assertThat(closed).isDone();
		}
	}

	/** Returns the preface of a client, and its empty settings. */
	private static byte[] greeting() {
		return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);
	}

	private static byte[] frame(int type, int flags, int stream, byte[] payload) {
		return ByteBuffer.allocate(9 + payload.length)
			.putInt(payload.length << 8 | type)
			.put((byte) flags)
			.putInt(stream)
			.put(payload)
			.array();
	}

}
