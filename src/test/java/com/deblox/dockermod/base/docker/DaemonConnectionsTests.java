package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import org.apache.hc.core5.http.MessageConstraintException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/**
 * Tests what is sent over a unix socket, on which connection, and how often.
 */
class DaemonConnectionsTests {

	private static final Executor VIRTUAL = (task) -> Thread.ofVirtual().start(task);

	@TempDir
	Path folder;

	private FakeDaemon daemon;

	private DockerTransport transport;

	@BeforeEach
	void start() {
		this.daemon = FakeDaemon.onSocket(this.folder);
		this.transport = new DockerTransport(EngineOnFake.NODE, this.daemon.properties());
	}

	@AfterEach
	void stop() {
		this.transport.close();
		this.daemon.close();
	}

	@Test
	void sendOfReadsUsesTheSameConnectionAgain() throws IOException {
		for (String method : List.of("GET", "HEAD", "GET")) {
			this.daemon.answers((_, exchange) -> exchange
				.write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n" + (method.equals("HEAD") ? "" : "{}")));
			assertThat(text(method)).isEqualTo(method.equals("HEAD") ? "" : "{}");
		}
		assertThat(this.daemon.accepted()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "204 No Content", "304 Not Modified" })
	void sendWhenStatusHasNoBodyDoesNotWaitForOne(String status) throws IOException {
		this.daemon.answers((_, exchange) -> exchange.write("HTTP/1.1 " + status + "\r\n\r\n"));
		assertThat(text("GET")).isEmpty();
		assertThat(text("GET")).isEmpty();
		assertThat(this.daemon.accepted()).isOne();
	}

	@Test
	void sendSkipsInterimResponses() throws IOException {
		this.daemon.answers((_, exchange) -> {
			exchange.write("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\n");
			exchange.answer(201, "created");
		});
		try (Response response = send("POST")) {
			assertThat(response.getStatusCode()).isEqualTo(201);
			assertThat(response.getHeaders()).doesNotContainKey("Link").containsKey("Content-Type");
			assertThat(response.getBody()).hasContent("created");
		}
	}

	@Test
	void sendWhenDaemonClosesAfterEachResponseConnectsAgain() throws IOException {
		this.daemon.answers((_, exchange) -> {
			exchange.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 1\r\n\r\na");
			exchange.awaitLeave();
		});
		assertThat(text("GET")).isEqualTo("a");
		assertThat(text("GET")).isEqualTo("a");
		assertThat(this.daemon.accepted()).isEqualTo(2);
	}

	@Test
	void sendWhenLengthIsUnknownReadsUntilTheEnd() throws IOException {
		this.daemon.answers((_, exchange) -> {
			exchange.write("HTTP/1.1 200 OK\r\n\r\na long ");
			exchange.write("answer");
			exchange.breakOff();
		});
		assertThat(text("POST")).isEqualTo("a long answer");
		assertThat(text("POST")).isEqualTo("a long answer");
	}

	@Test
	void sendWhenDaemonHasRestartedSendsAChangeOnce() throws IOException {
		text("GET");
		text("POST");
		this.daemon.stop();
		await().until(() -> this.daemon.connections() == 0);
		this.daemon.start();
		assertThat(text("POST")).isEqualTo("{}");
		assertThat(this.daemon.received).extracting(FakeDaemon.Received::method).containsExactly("GET", "POST", "POST");
	}

	@Test
	void sendWhenAnIdleConnectionBreaksRepeatsARead() throws IOException {
		text("GET");
		this.daemon.answers((_, exchange) -> {
			if (this.daemon.received.size() == 2) {
				exchange.breakOff();
			}
			else {
				exchange.answer(200, "again");
			}
		});
		assertThat(text("GET")).isEqualTo("again");
		this.daemon.answers((_, exchange) -> exchange.breakOff());
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send("GET"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "POST", "PUT", "DELETE" })
	void sendWhenTheConnectionBreaksNeverRepeatsAChange(String method) throws IOException {
		text("GET");
		this.daemon.answers((_, exchange) -> exchange.breakOff());
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send(method));
		assertThat(this.daemon.received).extracting(FakeDaemon.Received::method).containsExactly("GET", method);
	}

	@ParameterizedTest
	@CsvSource({ "POST,503", "POST,429", "PUT,503", "DELETE,503" })
	void sendWhenDaemonIsBusyNeverRepeatsAChange(String method, int status) {
		this.daemon.answers((_, exchange) -> exchange.answer(status, "{}"));
		try (Response empty = send(method);
				Response full = this.transport.send(method, "/info", Map.of(), Requests.bytes("{}"))) {
			assertThat(List.of(empty.getStatusCode(), full.getStatusCode())).containsOnly(status);
		}
		assertThat(this.daemon.received).extracting(FakeDaemon.Received::body).containsExactly("", "{}");
	}

	@Test
	void sendWhenAllIdleConnectionsAreStaleAnswersARead() throws IOException {
		openConnections(8);
		this.daemon.stop();
		await().until(() -> this.daemon.connections() == 0);
		this.daemon.start();
		assertThat(text("GET")).isEqualTo("{}");
	}

	@Test
	void sendOfAChangeLeavesNoConnectionOpen() throws IOException {
		text("POST");
		await().until(() -> this.daemon.connections() == 0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void sendWhenInterruptedEndsAtOnce(boolean virtual) throws InterruptedException {
		this.daemon.answers((_, exchange) -> exchange.awaitLeave());
		CompletableFuture<Response> call = new CompletableFuture<>();
		Thread.Builder threads = virtual ? Thread.ofVirtual() : Thread.ofPlatform();
		Thread caller = threads.start(() -> call.completeAsync(() -> send("GET"), Runnable::run));
		await().until(() -> !this.daemon.received.isEmpty());
		caller.interrupt();
		caller.join();
		assertThat(call).isCompletedExceptionally();
		assertThat(call.exceptionNow())
			.hasMessage(EngineException.callerLeft(EngineOnFake.NODE, new InterruptedException()).getMessage());
		assertThat(this.daemon.received).hasSize(1);
		await().until(() -> this.daemon.connections() == 0);
	}

	@Test
	void responseWhenClosedByAnotherThreadWakesItsReader() throws Exception {
		this.daemon.answers((_, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk("a");
			exchange.awaitLeave();
		});
		Response response = send("GET");
		assertThat(response.getBody().read()).isEqualTo('a');
		Thread.startVirtualThread(response::close);
		assertThatIOException().isThrownBy(() -> response.getBody().read());
		await().until(() -> this.daemon.connections() == 0);
	}

	@Test
	void responseWhenClosedAfterItsEndLeavesTheConnectionToOthers() throws IOException {
		Response first = send("GET");
		assertThat(first.getBody()).hasContent("{}");
		this.daemon.answers((_, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk("next");
			exchange.lastChunk();
		});
		try (Response second = send("GET")) {
			first.close();
			assertThat(second.getBody()).hasContent("next");
		}
		assertThat(this.daemon.accepted()).isOne();
	}

	@Test
	void sendWhenHeadIsEndlessRefusesIt() {
		this.daemon.answers((_, exchange) -> {
			exchange.write("HTTP/1.1 200 OK\r\nA: ");
			while (true) {
				exchange.write("x".repeat(1000));
			}
		});
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send("GET"))
			.withCauseInstanceOf(MessageConstraintException.class);
	}

	@Test
	void goneClosesTheIdleConnections() {
		openConnections(8);
		this.transport.gone();
		await().until(() -> this.daemon.connections() == 0);
	}

	private void openConnections(int count) {
		CountDownLatch all = new CountDownLatch(count);
		this.daemon.answers((_, exchange) -> {
			all.countDown();
			all.await();
			exchange.answer(200, "{}");
		});
		List<CompletableFuture<String>> calls = Stream.generate(() -> call("GET")).limit(count).toList();
		assertThat(calls).allMatch((call) -> call.join().equals("{}"));
	}

	@Slow
	@Test
	void sendByManyThreadsReturnsToEachItsOwnHead() {
		this.daemon
			.answers((request, exchange) -> exchange.answer(Integer.parseInt(request.path().substring(1)), "{}"));
		List<CompletableFuture<Void>> callers = IntStream.range(400, 416)
			.mapToObj((status) -> CompletableFuture.runAsync(() -> {
				for (int i = 0; i < 500; i++) {
					try (Response response = this.transport.send("GET", "/" + status, Map.of(), null)) {
						assertThat(response.getStatusCode()).isEqualTo(status);
						assertThat(response.getBody()).hasContent("{}");
					}
				}
			}, VIRTUAL).orTimeout(1, TimeUnit.MINUTES))
			.toList();
		callers.forEach(CompletableFuture::join);
	}

	@Test
	void goneLeavesWhatIsUnderWayAlone() throws IOException {
		CountDownLatch closed = new CountDownLatch(1);
		this.daemon.answers((_, exchange) -> {
			exchange.chunkedHead();
			closed.await();
			exchange.chunk("late");
			exchange.lastChunk();
		});
		try (Response response = send("GET")) {
			this.transport.gone();
			closed.countDown();
			assertThat(response.getBody()).hasContent("late");
		}
		await().until(() -> this.daemon.connections() == 0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "GET", "POST" })
	void engineWhenDaemonAcceptsNoConnectionGivesUp(String method) throws IOException {
		this.daemon.stop();
		UnixDomainSocketAddress address = UnixDomainSocketAddress.of(this.daemon.properties().host().getPath());
		try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
			server.bind(address, 1);
			// Linux accepts one more than the limit
			try (SocketChannel _ = SocketChannel.open(address);
					SocketChannel _ = SocketChannel.open(address);
					EngineOnFake full = new EngineOnFake(this.daemon, 1)) {
				EngineRequest request = EngineRequest.of(method, DockerPath.of("info"), RequestContext.ofNode(),
						Deadline.in(Duration.ofMillis(200)));
				assertThat(full.failure(request).errorCode()).isIn(ErrorCode.ENGINE_DOWN, ErrorCode.TIMEOUT);
			}
		}
	}

	private CompletableFuture<String> call(String method) {
		return CompletableFuture.supplyAsync(() -> {
			try {
				return text(method);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}, VIRTUAL).orTimeout(1, TimeUnit.MINUTES);
	}

	private String text(String method) throws IOException {
		try (Response response = send(method)) {
			return new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	private Response send(String method) {
		return this.transport.send(method, "/info", Map.of(), null);
	}

}
