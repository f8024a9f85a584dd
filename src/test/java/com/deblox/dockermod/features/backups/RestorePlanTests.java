package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Pins where a restore writes, and what it refuses. */
class RestorePlanTests {

	static Stream<Arguments> rows() throws IOException {
		return Stream
			.of(Files.readString(Path.of("src/test/resources/restore-plans.txt"))
				.replaceAll("(?m)^(#.*)?\n", "")
				.split("\n(?! )", -1))
			.filter((row) -> !row.isEmpty())
			.map((row) -> row.lines().map(String::strip).toList())
			.map((lines) -> Arguments.of(lines.getFirst(), lines.subList(1, lines.size())));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("rows")
	void restoreDecidesAsTheTableSays(String row, List<String> decisions) {
		assertThat(new RestoreScene(row).restore()).isEqualTo(decisions);
	}

}
