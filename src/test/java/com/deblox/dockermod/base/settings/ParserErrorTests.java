package com.deblox.dockermod.base.settings;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class ParserErrorTests {

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
			*hunter2         ; found undefined alias
			!hunter2 x       ; found unexpected text
			!!hunter2 x      ; found unexpected text
			!hunter2!x x     ; found unexpected text
			@hunter2         ; found unexpected text
			|hunter2         ; found unexpected text
			"\\Uhunter2xx"   ; found unexpected text
			"\\hunter2"      ; found unknown escape character
			"hunter2         ; found unexpected end of stream
			hunter2: x       ; mapping values are not allowed here
			'a' hunter2      ; expected <block end>
			""")
	void describeWhenYamlHasAMistakeLeavesOutTheValue(String value, String reason) {
		YAMLException error = catchThrowableOfType(YAMLException.class, () -> new Yaml().load("a: 1\nb: " + value));
		assertThat(ParserError.describe(error)).matches(reason + " at line 2 column \\d+");
	}

	@Test
	void describeWhenYamlIsNotUtf8SaysSo() {
		YAMLException error = catchThrowableOfType(YAMLException.class,
				() -> new Yaml().load(new ByteArrayInputStream("a: Müller".getBytes(StandardCharsets.ISO_8859_1))));
		assertThat(ParserError.describe(error)).isEqualTo("found a character that is not UTF-8");
	}

	@Test
	void describeWhenJsonHasTheWrongTypeLeavesOutTheValue() {
		JacksonException error = catchThrowableOfType(JacksonException.class,
				() -> JsonMapper.shared().readValue("[\"hunter2\"]", int[].class));
		assertThat(ParserError.describe(error)).isEqualTo("Cannot deserialize value of type at line 1 column 2");
	}

}
