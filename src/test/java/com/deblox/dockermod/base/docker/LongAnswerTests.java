package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Answers that do not come in one piece: large ones, and a pull's progress.
 */
class LongAnswerTests {

	private static final EngineRequest LIST = Requests.get("containers", "json");

	private static final EngineRequest PULL = Requests.post("images", "create");

	private static final String LARGE = "x".repeat(300_000);

	@TempDir
	Path folder;

	private FakeDaemon daemon;

	private EngineOnFake host;

	@BeforeEach
	void start() {
		this.daemon = FakeDaemon.onSocket(this.folder);
		this.host = new EngineOnFake(this.daemon, 1);
	}

	@AfterEach
	void stop() {
		this.host.close();
		this.daemon.close();
	}

	@Test
	void largeAnswerComesWhole() {
		this.daemon.answers((request, exchange) -> exchange.answer(200, LARGE));
		assertThat(Requests.text(this.host.engine.execute(LIST))).isEqualTo(LARGE);
	}

	private JsonNode images(String answer, String... path) {
		this.daemon.answers((request, exchange) -> exchange.answer(200, answer));
		return JsonMapper.shared().readTree(Requests.text(this.host.engine.execute(Requests.get(path))));
	}

	@Test
	void listOfImagesLeavesOutOversizedLabelsOnly() {
		String ordinary = "{\"Id\":\"\\\"Labels\\\":{\",\"Labels\":{\"a\":\"}\\\\\",\"b\":\"\\u003c\"}}";
		String many = IntStream.range(0, 5000).mapToObj("\"%d\":\"\""::formatted).collect(Collectors.joining(","));
		JsonNode list = images("[{\"Labels\":{\"a\":\"%s\"}},{\"Labels\":{%s}},{\"Labels\":{\"%s\":\"\"}},%s]"
			.formatted(LARGE, many, "k".repeat(55_000), ordinary), "images", "json");
		assertThat(list.valueStream().limit(3)).allMatch((image) -> image.path("Labels").has(Labels.OMITTED));
		assertThat(list.get(3)).isEqualTo(JsonMapper.shared().readTree(ordinary));
	}

	@Test
	void listOfImagesWhenLabelsAreLargeTogetherKeepsAllRows() {
		String row = "{\"Labels\":{\"a\":\"" + "x".repeat(60_000) + "\"}}";
		JsonNode list = images(Collections.nCopies(100, row).toString(), "images", "json");
		assertThat(list).hasSize(100);
		assertThat(list.get(0)).hasToString(row);
		assertThat(list.toString().length()).isLessThan(2_200_000);
	}

	@ParameterizedTest
	@ValueSource(strings = { "x", "€", "\\u003c", "\\\\" })
	void inspectOfImageLeavesOutOversizedConfigAndCutsTexts(String character) {
		String answer = "{\"Comment\":\"%s\",\"Config\":{\"Env\":[\"%s\"]},\"Os\":\"linux\"}"
			.formatted(character.repeat(100_000), LARGE.repeat(4));
		JsonNode image = JsonMapper.shared()
			.readTree(new ImageMetadataLimit(new ByteArrayInputStream(Requests.bytes(answer))));
		assertThat(image.path("Comment").asString()).hasSizeLessThan(66_000).endsWith("…");
		assertThat(image.path("Config")).hasToString("{\"Labels\":{\"dockermod.omitted\":\"labels\"}}");
		assertThat(image.path("Os").asString()).isEqualTo("linux");
	}

	@Test
	void inspectOfImageKeepsARangeOfPorts() {
		String ports = IntStream.rangeClosed(1, 65_535)
			.mapToObj("\"%d/udp\":{}"::formatted)
			.collect(Collectors.joining(","));

		JsonNode image = images("{\"Config\":{\"ExposedPorts\":{" + ports + "}}}", "images", "turn", "json");

		assertThat(image.at("/Config/ExposedPorts").size()).isEqualTo(65_535);
	}

	@Test
	void largeAnswerHoldsItsTurnUntilItIsClosed() {
		this.daemon.answers((request, exchange) -> exchange.answer(200, LARGE));
		EngineResponse response = this.host.engine.execute(LIST);
		assertThat(this.host.failure(Requests.within(LIST, 20)).errorCode()).isEqualTo(ErrorCode.BUSY);
		response.close();
		response.close();
		assertThat(Requests.text(this.host.engine.execute(LIST))).hasSize(LARGE.length());
		EngineResponse only = this.host.engine.execute(LIST);
		assertThat(this.host.failure(Requests.within(LIST, 20)).errorCode()).as("closing twice gives back one turn")
			.isEqualTo(ErrorCode.BUSY);
		only.close();
	}

	@Test
	void largeAnswerWhenItBreaksOffIsNotTakenForWhole() {
		this.daemon.answers((request, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk(LARGE);
			exchange.breakOff();
		});
		assertThat(this.host.failure(LIST).errorCode()).isEqualTo(ErrorCode.ENGINE_BROKE_OFF);
	}

	@Test
	void largeAnswerWhenItStallsEndsAtTheDeadline() {
		this.daemon.answers((request, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk(LARGE);
			exchange.awaitLeave();
		});
		assertThat(this.host.failure(Requests.within(LIST, 500)).errorCode()).isEqualTo(ErrorCode.TIMEOUT);
		await().until(() -> this.daemon.connections() == 0);
	}

	@Test
	void progressIsReadAsItComes() throws Exception {
		this.daemon.answers((request, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk("{\"status\":\"Pulling\"}\n");
			exchange.awaitLeave();
		});
		EngineRequest pull = PULL.withDeadline(Deadline.whileActive(Duration.ofSeconds(30)));
		try (EngineResponse response = this.host.engine.execute(pull)) {
			assertThat(new String(response.body().readNBytes(20), java.nio.charset.StandardCharsets.UTF_8))
				.isEqualTo("{\"status\":\"Pulling\"}");
		}
		await().until(() -> this.daemon.connections() == 0);
	}

	@Test
	void progressWhenItFallsSilentEnds() {
		this.daemon.answers((request, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk("{\"status\":\"Pulling\"}\n");
			exchange.awaitLeave();
		});
		EngineException silent = this.host.failure(PULL.withDeadline(Deadline.whileActive(Duration.ofMillis(200))));
		assertThat(silent.errorCode()).isEqualTo(ErrorCode.TIMEOUT);
		assertThat(silent).hasMessageContaining("within 200 ms");
	}

	@Test
	void streamWhenEndedByAnotherThreadWakesItsReader() throws Exception {
		this.daemon.answers((request, exchange) -> {
			exchange.chunkedHead();
			exchange.chunk("a");
			exchange.awaitLeave();
		});
		EngineResponse response = this.host.engine
			.execute(PULL.withDeadline(Deadline.whileActive(Duration.ofSeconds(60))));
		assertThat(response.body().read()).isEqualTo('a');
		Thread.startVirtualThread(response::close);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> response.readBody(10))
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.ENGINE_BROKE_OFF);
	}

}
