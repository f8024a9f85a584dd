package com.deblox.dockermod.cli.domains;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ProviderVariablesTests {

	@Test
	void variablesKeepTheirValuesWithoutTheQuotes() {
		assertThat(ProviderVariables.parse("# note\r\n\r\nA=a$b#c=\r\nexport B='{\"x\": 1}'\nC = \"it's\" \nD="))
			.isEqualTo(Map.of("A", "a$b#c=", "B", "{\"x\": 1}", "C", "it's", "D", ""));
	}

	@Test
	void commentAfterAValueIsNoPartOfIt() {
		assertThat(ProviderVariables.parse("A=a # it's new\nB=\"b # c\" # \"d\"\nC='c'\t#\nD= # none\nE=#e"))
			.isEqualTo(Map.of("A", "a", "B", "b # c", "C", "c", "D", "", "E", "#e"));
	}

	@Test
	void valueInQuotesCanHaveSeveralLines() {
		assertThat(ProviderVariables.parse("A='{\r\n \"k\": \"a\\nb\"\r\n}'\nB=\"a\nb\\nc\\\"\\\\n\\$\\d\"\nC=c"))
			.isEqualTo(Map.of("A", "{\n \"k\": \"a\\nb\"\n}", "B", "a\nb\nc\"\\n$\\d", "C", "c"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void fileOfWindowsIsRead(String charset, @TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("dns.env"), "\ufeffA=\u00e4\r\n", Charset.forName(charset));
		assertThat(ProviderVariables.read(file)).isEqualTo(Map.of("A", "\u00e4"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "hidden", "A: hidden", "A='hidden", "A = 'hidden", "A='hidden' note",
			"A=\"hidden\nC=\"other\"" })
	void wrongLineIsNamedAndNotQuoted(String line) {
		assertThatThrownBy(() -> ProviderVariables.parse("B=1\n" + line)).hasMessageStartingWith("Line 2")
			.hasMessageNotContaining("hidden");
	}

}
