package com.deblox.dockermod.core.provisioning;

import java.io.ByteArrayInputStream;
import java.util.Map;

import com.deblox.dockermod.base.client.DaemonSamples;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class PullResponseTests {

	private static final NodeName NODE = new NodeName("node1");

	@ParameterizedTest
	@ValueSource(strings = { "", "{\"status\":\"Done\"}", "{\"status\":\"a\"}\r\n{\"status\":\"b\"}\r\n" })
	void errorInWhenPullSucceededIsNull(String progress) {
		assertThat(PullResponse.errorIn(Requests.bytes(progress))).isNull();
		assertThat(PullResponse.failureOf(answer(200, progress))).isNull();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "{\"status\":\"a\"}{\"errorDetail\":{\"message\":\"no\"},\"error\":\"x\"}|no",
			"{\"error\":\"old\"}|old", "{\"status\":\"a\"}{\"stat|the progress broke off: it is not JSON" })
	void errorInReturnsTheMessage(String progress, String error) {
		assertThat(PullResponse.errorIn(Requests.bytes(progress))).isEqualTo(error);
	}

	@ParameterizedTest
	@CsvSource({ "manifest for a:b not found, 404", "manifest unknown, 404",
			"'pull access denied for x, repository does not exist or may require docker login', 404",
			"name unknown: x, 404", "no space left on device, 500", "unexpected EOF, 500" })
	void statusOfDependsOnTheMessage(String error, int status) {
		assertThat(PullResponse.statusOf(error)).isEqualTo(status);
	}

	@Test
	void failureOfWhenDaemonRefusedReturnsItsResponse() {
		NodeResponse refused = answer(404, "{\"message\":\"no\"}");
		assertThat(PullResponse.failureOf(refused)).isSameAs(refused);
	}

	@Test
	void loadedIdWhenTheImageIsNotUnpackedIsNull() {
		PullResponse.Progress progress = PullResponse
			.read(new ByteArrayInputStream(DaemonSamples.bytes("load-29-not-unpacked.jsonl")));
		assertThat(progress.loadedId()).isNull();
		assertThat(progress.loadError()).contains("failed to extract layer");
	}

	private static NodeResponse answer(int status, String body) {
		return new NodeResponse.Answered(NODE, status, Map.of(), Requests.bytes(body));
	}

}
