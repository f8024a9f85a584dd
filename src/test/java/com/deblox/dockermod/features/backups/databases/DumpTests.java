package com.deblox.dockermod.features.backups.databases;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.archive.SavedDump;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how the command of a {@link SavedDump} runs.
 */
class DumpTests {

	@ParameterizedTest
	@CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
			echo a | cat                   @ 0
			false | gzip                   @ 1
			false; echo rows               @ 1
			[ -n "$PATH" ] && echo 'a  b'  @ 0
			["test", "$PATH", "=", "$PATH"] @ 0
			["false", "||", "true"]        @ 1
			""")
	void commandFailsIfAnyOfItsPartsDoes(String command, int status) throws Exception {
		Process process = new ProcessBuilder(DumpCommands.words(command))
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		assertThat(process.waitFor(Duration.ofMinutes(1))).isTrue();
		assertThat(process.exitValue()).isEqualTo(status);
	}

	@Test
	void byHandRestoresTheSettings() {
		assertThat(DumpCommands.byHand(new SavedDump("db", "psql", List.of(), List.of(), "/data")))
			.endsWith("psql && tar -xOf FILE dumps/_db | docker cp - db:/data && docker restart db");
	}

	@Test
	void loadOnTopOfCopiedFilesIsAnErrorUnlessTheyAreLeftOut() {
		SavedDump dump = new SavedDump("db", "psql", List.of(), List.of("data", "/srv/db"), "");
		assertThat(DumpCommands.overlap(dump.leaving(List.of("data"))).orElseThrow()).contains("files of /srv/db.",
				"--leave");
		assertThat(DumpCommands.overlap(dump.leaving(List.of("data", "/srv")))).isEmpty();
	}

	@Test
	void byHandQuotesTheCommand() {
		assertThat(DumpCommands.byHand(new SavedDump("db", "sed 's/a/b/' | psql", List.of(), List.of(), "")))
			.endsWith("tar -xOf FILE dumps/db | docker exec -i db sh -c 'sed '\\''s/a/b/'\\'' | psql'");
	}

}
