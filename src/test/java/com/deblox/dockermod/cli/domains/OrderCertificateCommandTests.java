package com.deblox.dockermod.cli.domains;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class OrderCertificateCommandTests {

	@Test
	void variablesKeepTheirValuesWithoutTheQuotes() {
		assertThat(OrderCertificateCommand
			.variablesIn("# note\r\n\r\nA=a$b#c=\r\nexport B='{\"x\": 1}'\nC = \"it's\" \nD="))
			.isEqualTo(Map.of("A", "a$b#c=", "B", "{\"x\": 1}", "C", "it's", "D", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "hidden", "A: hidden", "A='hidden", "A = 'hidden", "A='hidden' # note" })
	void wrongLineIsNamedAndNotQuoted(String line) {
		assertThatThrownBy(() -> OrderCertificateCommand.variablesIn("B=1\n" + line)).hasMessageStartingWith("Line 2")
			.hasMessageNotContaining("hidden");
	}

}
