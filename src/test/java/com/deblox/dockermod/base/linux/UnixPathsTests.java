package com.deblox.dockermod.base.linux;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link UnixPaths}. */
class UnixPathsTests {

	@ParameterizedTest
	@CsvSource({ "/srv, /srv, true", "/srv/data, /srv, true", "./data, ., true", "/srv2, /srv, false",
			"/srv, /srv/data, false", "/srv, '', false", "'', '', false" })
	void pathIsInAFolderThatHasItsFirstNames(String path, String folder, boolean expected) {
		assertThat(UnixPaths.isIn(path, List.of(folder))).isEqualTo(expected);
	}

}
