package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ComposeCheckTests {

	private static final NodeName NODE = new NodeName("node2");

	private final ComposeCheck check = new ComposeCheck(NODE, new ComposeProgram(NODE, "/nonexistent/compose"));

	@Test
	void findProblemWhenComposeIsMissingNamesItsPackages() {
		assertThat(ComposeCheck.findings("node2", this.check.findProblem())).singleElement().satisfies((finding) -> {
			assertThat(finding.severity()).isEqualTo(Finding.Severity.WARNING);
			assertThat(finding.what()).contains("node2 does not have the program docker compose", "apt install");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "2.26.1-4", "v2.40.3", "5.0.0", "dev" })
	void problemOfWhenVersionIsSupportedIsEmpty(String version) {
		assertThat(this.check.problemOf(0, version)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "2.25.0", "2.9.0+ds1", "1.29.2" })
	void problemOfWhenVersionIsOlderSaysSo(String version) {
		assertThat(this.check.problemOf(0, version)).endsWith("too old");
	}

	@Test
	void problemOfWhenProgramFailsGivesItsReason() {
		assertThat(this.check.problemOf(126, "Landlock: Function not implemented")).contains("not implemented",
				"Linux 5.13");
		assertThat(this.check.problemOf(16, "unknown flag: --progress"))
			.endsWith("exits with 16: unknown flag: --progress");
	}

}
