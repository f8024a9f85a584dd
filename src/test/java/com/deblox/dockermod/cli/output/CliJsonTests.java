package com.deblox.dockermod.cli.output;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CliJson}.
 */
class CliJsonTests {

	@ParameterizedTest
	@ValueSource(strings = { " ", "null", "\"Müller\"", "  [1, -3000000000, 99999999999999999999, 0.5, 1e3]\n",
			"{\"a\": {\"b\": [[], {}, true, false, null]}, \"\": 1, \"c\": 1, \"c\": 2}" })
	void readReturnsSameTreeAsMapper(String json) {
		JsonNode expected = JsonMapper.shared().readTree(json);
		assertThat(CliJson.read(json)).isEqualTo(expected);
		assertThat(CliJson.read(json.getBytes(StandardCharsets.UTF_8))).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "<html>", "[1", "[1,", "[1}", "{", "{\"a\":", "{\"a\": 1", "{} {}", "404 page not found" })
	void readWhenTextIsNoJsonFails(String text) {
		assertThatExceptionOfType(JacksonException.class).isThrownBy(() -> CliJson.read(text));
		assertThatExceptionOfType(JacksonException.class)
			.isThrownBy(() -> CliJson.read(text.getBytes(StandardCharsets.UTF_8)));
	}

}
