package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a clone works on a disk that ignores case, as those of macOS do.
 */
class FileNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "src", "script", "docs", "examples" })
	void namesDifferInMoreThanCase(String folder) throws IOException {
		try (Stream<Path> files = Files.walk(Path.of(folder))) {
			assertThat(clashes(files.map(Path::toString).filter((name) -> !name.contains("node_modules")))).isEmpty();
		}
	}

	@Test
	void moduleClashesByTheNameWithWhichItIsImported() {
		assertThat(clashes(Stream.of("Menu.svelte", "menu.svelte.ts", "menu.ts")))
			.containsExactly(List.of("Menu.svelte", "menu.svelte"));
	}

	private static List<List<String>> clashes(Stream<String> files) {
		return files.map((name) -> name.replaceFirst("\\.[jt]s$", ""))
			.distinct()
			.collect(Collectors.groupingBy((name) -> name.toLowerCase(Locale.ROOT)))
			.values()
			.stream()
			.filter((names) -> names.size() > 1)
			.toList();
	}

}
