package com.deblox.dockermod.base.client;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** An error keeps the log of a container apart from its own words. */
class DaemonErrorTests {

	@Test
	void withinRemembersWhereTheLogBegins() {
		DaemonError quoting = new DaemonError(500, "b", " log").within(409, "a ", " c");
		assertThat(quoting).hasMessage("a b log c");
		assertThat(quoting.beforeLog()).isEqualTo("a b");
		assertThat(new DaemonError(500, "b").within(409, "a ", " c").beforeLog()).isEqualTo("a b c");
	}

}
