package com.deblox.dockermod.base.formats;

import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of {@link DockerFormat}.
 */
class DockerFormatTests {

	@Test
	void withoutSlashWhenThereIsNoneKeepsTheName() {
		assertThat(DockerFormat.withoutSlash("/web")).isEqualTo("web");
		assertThat(DockerFormat.withoutSlash("web")).isEqualTo("web");
	}

	@Test
	void unixTimeHasNineDecimals() {
		assertThat(DockerFormat.unixTime(Instant.ofEpochSecond(1_700_000_000, 5))).isEqualTo("1700000000.000000005");
	}

}
