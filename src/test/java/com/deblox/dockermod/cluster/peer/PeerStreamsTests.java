package com.deblox.dockermod.cluster.peer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.HijackedConnection;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.cluster.membership.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link PeerStreams} and {@link PeerStreamServer}.
 */
class PeerStreamsTests {

	private static final NodeName B = new NodeName("b");

	private static TestNode a;

	private static TestNode b;

	@BeforeAll
	static void start() {
		a = TestNode.start("a", null);
		b = TestNode.start("b", a);
	}

	@AfterAll
	static void stop() {
		b.close();
		a.close();
	}

	@Slow
	@Test
	void executeWhenAnswerIsLargeReturnsAllOfIt() throws IOException {
		byte[] archive = new byte[3_000_000];
		new Random(1).nextBytes(archive);
		b.engine.answers((request) -> new EngineResponse(B, 200, Map.of("X-Stat", List.of("1", "2")),
				new ByteArrayInputStream(archive), () -> {
				}));
		try (EngineResponse answer = execute(Requests.get("containers", "x", "archive"), StreamOptions.ANSWER)) {
			assertThat(answer.headers()).containsEntry("X-Stat", List.of("1", "2"));
			assertThat(answer.body().readAllBytes()).isEqualTo(archive);
		}
	}

	@Slow
	@Test
	void executeWhenCallerLeavesBeforeTheAnswerEndsTheRequestOnThePeer() {
		CompletableFuture<Boolean> ended = new CompletableFuture<>();
		b.engine.answers((request) -> {
			await().until(() -> request.deadline().isExpired());
			ended.complete(true);
			return b.engine.answer(200, "{}");
		});
		EngineRequest logs = Requests.get("containers", "x", "logs").withDeadline(Deadline.untilCallerLeaves());
		Thread caller = Thread.startVirtualThread(
				() -> assertThat(catchThrowableOfType(EngineException.class, () -> execute(logs, StreamOptions.ANSWER)))
					.isNotNull());
		await().until(() -> b.engine.asked.stream().anyMatch((came) -> came.path().equals(logs.path())));
		logs.deadline().callerLeft();
		await().until(ended::isDone);
		await().until(() -> !caller.isAlive());
	}

	@Test
	void executeSendsTheWholeRequest() {
		b.engine.asked.clear();
		b.engine.answers(200, "{}");
		EngineRequest request = Requests.post("build")
			.withHeader("X-Session-Method", "/a", "/b")
			.withHeader("X-DockerMod-Copy", "1")
			.withBody(new byte[] { 1 });
		execute(request, StreamOptions.ANSWER).close();
		EngineRequest came = b.engine.asked.getFirst();
		assertThat(came.headers())
			.isEqualTo(Map.of("X-Session-Method", List.of("/a", "/b"), "X-DockerMod-Copy", List.of("1")));
		assertThat(came.body()).containsExactly(1);
		assertThat(came.caller()).isEqualTo(request.caller());
		assertThat(came.id()).isEqualTo(request.id());
		assertThat(came.path()).isEqualTo(request.path());
	}

	@Test
	void executeWhenRequestHasUploadSendsAllOfIt() {
		byte[] image = new byte[2_000_000];
		new Random(2).nextBytes(image);
		b.engine.answers((request) -> EngineResponse.of(B, 200, Map.of(),
				Arrays.equals(read(request), image) ? new byte[] { 1 } : new byte[0]));
		StreamOptions upload = StreamOptions.of(new UploadStream(new ByteArrayInputStream(image)));
		try (EngineResponse answer = execute(Requests.post("images", "load"), upload)) {
			assertThat(answer.readBody(10)).containsExactly(1);
		}
	}

	@Test
	void executeWhenConnectionIsHijackedEndsEachDirectionByItself() throws IOException {
		PipedOutputStream input = new PipedOutputStream();
		PipedInputStream echoed = new PipedInputStream(input);
		b.engine.answers((request) -> new EngineResponse(B, 101, Map.of("Upgrade", List.of("tcp")), echoed, () -> {
		}, new HijackedConnection() {

			@Override
			public OutputStream output() {
				return input;
			}

			@Override
			public void shutdownOutput() throws IOException {
				input.write("bye".getBytes(StandardCharsets.UTF_8));
				input.close();
			}

		}));
		try (EngineResponse answer = execute(Requests.post("exec", "x", "start"), StreamOptions.upgradeTo("tcp"))) {
			HijackedConnection duplex = Objects.requireNonNull(answer.hijacked());
			duplex.output().write("hello ".getBytes(StandardCharsets.UTF_8));
			duplex.shutdownOutput();
			assertThat(answer.body().readAllBytes()).asString().isEqualTo("hello bye");
		}
	}

	@Test
	void readWhenAnswerBreaksOffThrows() {
		InputStream begun = new SequenceInputStream(new ByteArrayInputStream(new byte[10]), new PipedInputStream());
		b.engine.answers((request) -> new EngineResponse(B, 200, Map.of(), begun, () -> {
		}));
		try (EngineResponse answer = execute(Requests.get("images", "x", "get"), StreamOptions.ANSWER)) {
			assertThatIOException().isThrownBy(() -> answer.body().readAllBytes());
		}
	}

	@Test
	void closeWhenStreamIsSilentClosesTheEnginesAnswer() throws InterruptedException {
		CountDownLatch closed = new CountDownLatch(1);
		PipedInputStream silent = new PipedInputStream();
		b.engine.answers((request) -> new EngineResponse(B, 200, Map.of(), silent, closed::countDown));
		execute(Requests.get("events"), StreamOptions.ANSWER).close();
		assertThat(closed.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void executeWhenPeerFailsThrowsItsFailure() {
		b.engine.answers((request) -> {
			throw new EngineException(ErrorCode.ENGINE_DOWN, B, "The engine is down");
		});
		EngineException failure = catchThrowableOfType(EngineException.class,
				() -> execute(Requests.get("events"), StreamOptions.ANSWER));
		assertThat(failure.errorCode()).isEqualTo(ErrorCode.ENGINE_DOWN);
		assertThat(failure).hasMessage("The engine is down");
	}

	private static EngineResponse execute(EngineRequest request, StreamOptions streaming) {
		return a.engineOf("b").execute(request.withStreaming(streaming));
	}

	private static byte[] read(EngineRequest request) {
		try {
			return Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload()).readAllBytes();
		}
		catch (IOException ex) {
			return new byte[0];
		}
	}

}
