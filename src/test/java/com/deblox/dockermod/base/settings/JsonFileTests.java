package com.deblox.dockermod.base.settings;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class JsonFileTests {

	/** Its strings have what would be a mistake outside of them. */
	private static final String FILE = """
			{
			  "a": "http://x/#, ] 'it’s' \\" \\\\", "n": [1e5, -0.01, 1E-07, true, null],
			  %s
			}
			""";

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
			"b": "hunter2",                | Unexpected character at line 4
			"b": ["hunter2", ]             | Unexpected character at line 3
			"b": 1 // hunter2              | Unexpected character at line 3
			/* hunter2 */ "b": 1           | Unexpected character at line 3
			“b”: “hunter2”                 | Unexpected character at line 3
			"b": "hunter2”                 | Illegal unquoted character at line 3
			"b": 'hunter2'                 | Unexpected character at line 3
			"b": "C:\\hunter2"             | Unrecognized character escape at line 3
			"b": "hunter2\tx"              | Illegal unquoted character at line 3
			"b": "hunter2"~"c": 1          | Unexpected character at line 4 column 1 (was expecting comma
			"b": 0755                      | Invalid numeric value at line 3
			"b": hunter2                   | Unrecognized token at line 3
			hunter2: 1                     | Unexpected character at line 3 column 3 (was expecting double-quote
			"a": "hunter2"                 | Duplicate Object property at line 3
			"b" = "hunter2"                | Unexpected character at line 3 column 7 (was expecting a colon
			"b": 1} {"hunter2": 1          | line 3 has text after the end of the object
			""")
	void readWhenLineHasAMistakeNamesBothWithoutTheContent(String line, String cause) throws IOException {
		for (String end : List.of("\n", "\r\n", "\r")) {
			Path file = write(FILE.formatted(line.replace('~', '\n')).replace("\n", end), StandardCharsets.UTF_8);
			assertThatExceptionOfType(JsonFile.MalformedException.class).isThrownBy(() -> JsonFile.read(file))
				.withMessageStartingWith("is not JSON: " + cause)
				.withMessageNotContaining("unter")
				.withNoCause();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE" })
	void readAcceptsEachUnicodeEncodingAndLineEnd(String encoding) throws IOException {
		for (String mark : List.of("", "\ufeff")) {
			String text = mark + FILE.formatted("\"b\": {\"c/d\": [\"Müller\"]}").replace('\n', '\r');
			JsonFile file = JsonFile.read(write(text, Charset.forName(encoding)));
			JsonPointer value = JsonPointer.compile("/b/c~1d/0");
			assertThat(file.object().at(value).asString()).isEqualTo("Müller");
			assertThat(file.lineOf(value)).isEqualTo(3);
		}
	}

	@Test
	void readWhenEncodingIsOfWindowsNamesTheLine() throws IOException {
		assertRefused(write("{\n\"a\": \"Müller\"}", StandardCharsets.ISO_8859_1),
				"Invalid UTF-8 start byte at line 2");
	}

	@Test
	void readWhenFileIsCutOrTooDeepSaysSo() throws IOException {
		assertRefused(write("{\n\"a\": [1\n\n", StandardCharsets.UTF_8), "Unexpected end-of-input at line 4");
		assertRefused(write("{\"a\":\n" + "[".repeat(5000), StandardCharsets.UTF_8), "nesting depth");
	}

	@Test
	void readWhenFileIsLongFindsTheLine() throws IOException {
		assertRefused(write("{\"a\": \"" + "x\\n".repeat(200_000) + "\"," + "\n".repeat(50_000) + "\"b\": 1,}",
				StandardCharsets.UTF_8), "at line 50001");
	}

	@Test
	void readWithDuplicatesTakesTheLast() throws IOException {
		JsonFile file = JsonFile.readWithDuplicates(write(FILE.formatted("\"a\": 2"), StandardCharsets.UTF_8));
		assertThat(file.object().path("a").asInt()).isEqualTo(2);
		assertThat(file.lineOf(JsonPointer.compile("/a"))).isEqualTo(3);
	}

	@Test
	void readWhenBytesAreDamagedFailsOnlyWithoutTheContent() throws IOException {
		Random random = new Random(1);
		for (int i = 0; i < 500; i++) {
			byte[] bytes = FILE.formatted("\"b\": \"hunter2\"").getBytes(StandardCharsets.UTF_8);
			bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(140);
			Path file = Files.write(this.folder.resolve("a.json"), bytes);
			try {
				assertThat(JsonFile.read(file).object().size()).isPositive();
			}
			catch (JsonFile.MalformedException ex) {
				assertThat(ex.getMessage()).doesNotContain("unter");
			}
		}
	}

	private static void assertRefused(Path file, String reason) {
		assertThatExceptionOfType(JsonFile.MalformedException.class).isThrownBy(() -> JsonFile.read(file))
			.withMessageContaining(reason);
	}

	private Path write(String text, Charset encoding) throws IOException {
		return Files.writeString(this.folder.resolve("a.json"), text, encoding);
	}

}
