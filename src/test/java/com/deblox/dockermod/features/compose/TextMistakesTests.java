package com.deblox.dockermod.features.compose;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class TextMistakesTests {

	private static final ProjectLayout LAYOUT = new ProjectLayout("/srv/shop", List.of(), List.of());

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
			A=hunter2\\rB=2\\r            | Line 1 of .env ends with CR alone
			A=1\\n# note\\rB=hunter2      | Line 2 of .env ends with CR alone
			A=1\\r\\nB=“hunter2”\\r\\n    | Line 2 of .env has smart quotes
			""")
	void warningsWhenComposeReadsOtherValuesNameLineAndCause(String env, String warning) {
		TextMistakes mistakes = of(".env", env.translateEscapes());
		assertThat(mistakes.warnings()).singleElement().asString().startsWith(warning).doesNotContain("hunter2");
		assertThat(mistakes.causesOf("required variable B is missing a value")).isEqualTo(mistakes.warnings());
	}

	@ParameterizedTest
	@ValueSource(strings = { "// note", "; note", "\ufeffB=2", "B=\"2\",", "```" })
	void causesOfWhenComposeRefusesAnEnvFileNameTheLine(String line) {
		TextMistakes mistakes = of(".env", "A=1\n" + line + "\n");
		assertThat(mistakes.causesOf("failed to read ./.env: line 2: unexpected character")).singleElement()
			.asString()
			.startsWith("Line 2 of .env has ");
		assertThat(mistakes.causesOf("another error")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "\ufeffA=1\r\nB=2\r\n", "A=1\r", "A=1\r\r\nB=2", "A=\"1\"\rB='2'\r", "A=\"“1”\"\nB=it’s",
			"# A=“1”", "A=http://a/,b," })
	void causesOfWhenEnvFileIsRightAreNone(String env) {
		assertThat(of(".env", env).causesOf("./.env")).isEmpty();
	}

	@Test
	void warningsConcernOnlyTheFilesThatComposeReads() {
		TextMistakes mistakes = new TextMistakes(Map.of("compose.yaml", "services: {a: {env_file: a.txt}}", "a.txt",
				"A=1\rB=2", "mounted.env", "A=1\rB=2"), LAYOUT);
		assertThat(mistakes.warnings()).singleElement().asString().startsWith("Line 1 of a.txt");
	}

	@Test
	void causesOfWhenYamlHasATabNameIt() {
		assertThat(of("compose.yaml", "services:\n\ta: {}").causesOf("yaml: line 2: found character"))
			.containsExactly("Line 2 of compose.yaml is indented with a tab: use spaces");
	}

	@Test
	void causesOfWhenYamlHasAnImpossibleEscapeAreNone() {
		assertThat(of("compose.yaml", "services: \"\\UFFFFFFFF\"").causesOf("yaml: invalid escape")).isEmpty();
	}

	private static TextMistakes of(String name, String text) {
		return new TextMistakes(Map.of(name, text), LAYOUT);
	}

}
