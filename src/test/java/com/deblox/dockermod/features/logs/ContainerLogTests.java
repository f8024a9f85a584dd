package com.deblox.dockermod.features.logs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.streams.SilentStream;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static com.deblox.dockermod.features.logs.FakeLog.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ContainerLog}, through {@link MergedLogs}.
 */
class ContainerLogTests {

	private static final NodeName NODE = new NodeName("node3");

	private static final StreamedContainer WEB = new StreamedContainer(NODE, "web", "id1");

	private final FakeEngine engine = new FakeEngine("node3");

	private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

	private final Queue<JsonNode> unread = new ArrayDeque<>();

	private volatile String state = "running";

	private @Nullable MergedLogs logs;

	ContainerLogTests() {
		this.engine.answers((request) -> {
			Answer next = this.answers.poll();
			return (next != null) ? next.to(request) : log(new SilentStream());
		});
	}

	private static EngineResponse log(InputStream body) {
		return new EngineResponse(NODE, 200, Map.of(), body, () -> {
			try {
				body.close();
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	private ContainerLogTests answer(byte[]... frames) {
		this.answers.add((request) -> log(new ByteArrayInputStream(FakeLog.of(frames))));
		return this;
	}

	private void open(@Nullable Integer tail, boolean follow) {
		open(this.engine, LogQuery.of(tail, null, null, follow, null));
	}

	private void open(Engine engine, LogQuery query) {
		this.logs = new MergedLogs(query, new ContainerLog.Source(engine, (id) -> this.state, Requests.ORIGIN,
				new ContainerLog.Times(Duration.ofMillis(1), Duration.ofMillis(4))), false, 1, () -> {
				});
		this.logs.add(WEB, null);
	}

	private MergedLogs logs() {
		return Objects.requireNonNull(this.logs);
	}

	private JsonNode next() throws InterruptedException {
		if (this.unread.isEmpty()) {
			String lines = logs().next();
			assertThat(lines).as("the log goes on").isNotNull();
			String.valueOf(lines).lines().map(JsonMapper.shared()::readTree).forEach(this.unread::add);
		}
		return this.unread.remove();
	}

	private String nextLine() throws InterruptedException {
		JsonNode next = next();
		while (!next.has("line")) {
			next = next();
		}
		return next.path("line").asString();
	}

	private JsonNode nextNotice() throws InterruptedException {
		JsonNode next = next();
		while (!next.has("notice")) {
			next = next();
		}
		return next;
	}

	@AfterEach
	void close() {
		if (this.logs != null) {
			this.logs.close();
		}
	}

	@Test
	void linesNameTheirContainer() throws InterruptedException {
		answer(line(1, "one \"quoted\" \u001b[31m")).open(5, false);
		assertThat(next()).isEqualTo(JsonMapper.shared()
			.readTree(
					"""
							{"time": "2026-11-28T03:00:01.000000001Z", "dockerInstance": "node3", "name": "web", "containerId": "id1",
							 "stream": "stdout", "line": "one \\"quoted\\" \\u001b[31m"}"""));
		assertThat(this.engine.asked.getFirst().path())
			.hasToString("/containers/node3%2Fid1/logs?stdout=1&stderr=1&timestamps=1&tail=5");
	}

	@Test
	void followGoesOnWhereOldLinesEnd() throws InterruptedException {
		answer(line(1, "one"), line(2, "two")).answer(line(2, "two"), line(2, "same time"), line(3, "three"))
			.open(null, true);
		assertThat(List.of(nextLine(), nextLine(), nextLine(), nextLine())).containsExactly("one", "two", "same time",
				"three");
		assertThat(this.engine.asked.get(1).path().parameter("since")).isEqualTo("1795834802.000000001");
	}

	@Test
	void followWithoutOldLinesSendsNewOnes() throws InterruptedException {
		answer(line(1, "old")).answer(line(1, "old"), line(2, "new")).open(0, true);
		assertThat(nextLine()).isEqualTo("new");
		assertThat(this.engine.asked.getFirst().path().parameter("tail")).isEqualTo("1");
	}

	@Test
	void followWhenContainerRestartsGoesOn() throws InterruptedException {
		this.state = "exited";
		answer(line(1, "one")).answer(line(1, "one"), line(2, "last")).answer(line(2, "last"), line(5, "again"));
		open(null, true);
		assertThat(List.of(nextLine(), nextLine())).containsExactly("one", "last");
		JsonNode notice = nextNotice();
		assertThat(notice.path("state").asString()).isEqualTo("exited");
		this.state = "running";
		assertThat(nextLine()).isEqualTo("again");
	}

	@Test
	void followWhenNodeIsLostSaysSoAndGoesOnWhenItIsBack() throws InterruptedException {
		answer(line(1, "one"));
		this.answers.add((request) -> log(new SequenceInputStream(new ByteArrayInputStream(line(2, "two")),
				new ByteArrayInputStream(new byte[] { 1, 0, 0, 0 }))));
		for (int i = 0; i < 3; i++) {
			this.answers.add((request) -> {
				throw new EngineException(ErrorCode.NODE_LOST, NODE, "node3 is lost");
			});
		}
		answer(line(2, "two"), line(3, "three")).open(null, true);
		assertThat(List.of(nextLine(), nextLine())).containsExactly("one", "two");
		assertThat(nextNotice().path("notice").asString())
			.isEqualTo("The log of node3/web broke off: nothing of it after 2026-11-28T03:00:02.000000001Z");
		assertThat(next().path("notice").asString()).isEqualTo("node3 is lost");
		assertThat(next().path("line").asString()).isEqualTo("three");
	}

	@Test
	void readWhenDriverKeepsNoLogNamesTheContainer() throws InterruptedException {
		this.answers.add((request) -> this.engine.answer(501, "{\"message\":\"no reading\"}"));
		open(null, false);
		JsonNode notice = nextNotice();
		assertThat(notice.path("notice").asString()).isEqualTo("The log of web is left out: no reading");
		assertThat(notice.path("incomplete").asBoolean()).isTrue();
	}

	@Test
	void followWhenContainerIsRemovedEnds() throws InterruptedException {
		answer(line(1, "one"));
		this.answers.add((request) -> this.engine.answer(404, "{\"message\":\"No such container: id1\"}"));
		open(null, true);
		assertThat(nextLine()).isEqualTo("one");
		JsonNode notice = nextNotice();
		assertThat(notice.path("notice").asString()).isEqualTo("web was removed");
		assertThat(logs().next()).isNull();
	}

	@Test
	void searchSendsHitsAndGoesOnWithNewLines() throws InterruptedException {
		answer(line(1, "x1"), line(2, "other"), line(3, "x3")).answer(line(3, "x3"), line(4, "no"), line(5, "x5"));
		open(new LogSearchFilter(NODE).before(this.engine),
				LogQuery.of(null, null, null, true, LogQuery.Search.of("X", false, 0)));
		assertThat(next().path("hit").asBoolean()).isTrue();
		assertThat(next().path("gap").asBoolean()).isTrue();
		assertThat(next().path("line").asString()).isEqualTo("x3");
		assertThat(next().toString()).isEqualTo("{\"searched\":3,\"hits\":2,\"done\":true}");
		assertThat(nextLine()).isEqualTo("x5");
	}

	@Test
	void closeEndsSilentLog() throws InterruptedException {
		SilentStream silent = new SilentStream();
		this.answers.add((request) -> log(silent));
		open(null, false);
		silent.awaitReader();
		logs().close();
		await().until(silent::isClosed);
		assertThat(logs().next()).isNull();
	}

	/**
	 * Answers one request.
	 */
	private interface Answer {

		EngineResponse to(EngineRequest request);

	}

}
