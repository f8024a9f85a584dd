package com.deblox.dockermod.features.ingress.probes;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class UfwRulesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DROP   | -p tcp -m tcp --dport 4430          | true
			DROP   | -p udp -m udp --dport 443           | true
			DROP   | -s 10.0.0.0/24                      | true
			DROP   | -p tcp -m multiport --dports 80,443 | false
			DROP   | -p tcp -m multiport --dports 1:1000 | false
			ACCEPT | -p tcp -m tcp --dport 22            | false
			""")
	void closesOnlyAPortWithoutARule(String policy, String rule, boolean isClosed) {
		assertThat(new UfwRules(
				List.of("-P INPUT " + policy, "-N ufw-user-input", "-A ufw-user-input " + rule + " -j ACCEPT"))
			.closes(443)).isEqualTo(isClosed);
	}

}
