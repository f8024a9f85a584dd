package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

import com.deblox.dockermod.cli.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ComposeSourcesTests {

	@Test
	void parseWhenTheFileIsNotYamlNamesThePlaceWithoutItsText(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("compose.yaml"), "environment:\n  PASSWORD: *hunter2\n");
		assertThatExceptionOfType(CommandException.class)
			.isThrownBy(() -> ComposeSources.parse(file, new ArrayList<String>()::add))
			.withMessage(file + " is not standard YAML, found undefined alias at line 2 column 13: correct this place")
			.withNoCause();
	}

}
