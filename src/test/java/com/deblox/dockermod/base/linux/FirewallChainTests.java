package com.deblox.dockermod.base.linux;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FirewallChainTests {

	private static final String JUMP = "INPUT -j DOCKERMOD-INPUT";

	private static final String DECLARED = ":DOCKERMOD-INPUT - [0:0]";

	@ParameterizedTest
	@CsvSource({ "0, -I", "1, ''", "3, -D -D" })
	void scriptLeavesExactlyOneJump(int jumps, String expected) {
		assertThat(new FirewallChain("nat", "INPUT", List.of("-j RETURN")).script(saved("nat", jumps)))
			.startsWith("*nat", DECLARED, "-A DOCKERMOD-INPUT -j RETURN")
			.endsWith("COMMIT")
			.filteredOn((line) -> line.endsWith(JUMP))
			.map((line) -> line.substring(0, 2))
			.isEqualTo(expected.isEmpty() ? List.of() : List.of(expected.split(" ", -1)));
	}

	@Test
	void scriptWithoutRulesRemovesTheChainIfItsTableHasIt() {
		FirewallChain chain = new FirewallChain("raw", "INPUT", List.of());
		assertThat(chain.script(saved("raw", 2))).containsExactly("*raw", DECLARED, "-D " + JUMP, "-D " + JUMP,
				"-X DOCKERMOD-INPUT", "COMMIT");
		assertThat(chain.script(saved("nat", 1))).isEmpty();
	}

	private static String saved(String table, int jumps) {
		return "*" + table + "\n" + DECLARED + "\n" + ("-A " + JUMP + "\n").repeat(jumps) + "COMMIT\n";
	}

}
