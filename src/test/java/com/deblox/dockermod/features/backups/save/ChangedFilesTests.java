package com.deblox.dockermod.features.backups.save;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Changes files while {@code copy.sh} packs them. */
@EnabledOnOs(OS.LINUX)
class ChangedFilesTests {

	private static final String FUNCTIONS = """
			copy() { TMPDIR=lists bash "$0" "$@"; }
			backup() { copy backup {} '' volumes/one folders/shop; }
			""";

	@TempDir
	private Path folder;

	@Slow(sample = { 1, 6 })
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			touch log                             | echo line >>log      | log        |
			touch log                             | mv log log.1; >log   | log.1      |
			touch cache                           | rm cache             | cache      |
			echo rows >a.db                       | echo rows >>a.db     | a.db       |
			sqlite a.db                           | echo read >a.db-shm  | a.db-shm   |
			sqlite a.db                           | echo rows >>a.db     | a.db       | may not open: /shop/a.db.
			sqlite a.db                           | echo rows >a.db-wal  | a.db-wal   | may not open: /shop/a.db.
			mkdir global; touch global/pg_control | echo rows >global/1  | global/1   | may not open: /shop.
			mkdir db; touch db/ibdata1            | echo rows >db/t.ibd  | db/t.ibd   | may not open: /shop/db.
			mkdir db; touch db/ibdata1            | echo line >log       | log        |
			touch mail                            | mv mail ../../v*/one | mail       | lacks them: volumes/one/mail.
			""")
	void changeDuringABackupIsAFaultOnlyIfDataIsMissing(String before, String change, String named,
			@Nullable String fault) throws Exception {

		createShop();
		// tar waits in the large file of the volume, until its reader goes on
		String faults = run("""
				sqlite() { printf 'SQLite format 3\\0' >"$1"; }
				(cd folders/shop; %s)
				backup | (head -c 1; cd folders/shop; %s; cat) >/dev/null
				copy faults
				""".formatted(before, change));
		assertThat(faults).matches((text) -> (fault != null) ? text.contains(fault) : text.isEmpty());
		assertThat(run("copy changes")).contains("/shop/" + named);
		assertThat(run("copy changed_in folders/shop")).contains("/shop/" + named);
		assertThat(run("copy changed_in folders/sho")).isEmpty();
	}

	@Test
	void backupAcceptsAFileThatComesAndGoes() throws Exception {
		createShop();
		assertThat(run(
				"backup | (head -c 1; cd volumes/one; touch journal; rm journal; cat) >/dev/null; copy faults; copy changes"))
			.isEmpty();
	}

	private void createShop() throws IOException {
		run("rm -rf folders volumes; mkdir -p folders/shop volumes/one; head -c 3000000 /dev/urandom >volumes/one/large");
	}

	private String run(String script) throws IOException {
		ProgramRun run = ProgramRun.of(new ProcessBuilder("bash", "-eo", "pipefail", "-c", FUNCTIONS + script,
				Path.of("src/main/resources/copy.sh").toAbsolutePath().toString())
			.directory(this.folder.toFile()), "", Duration.ofMinutes(2));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		return new String(run.output(), StandardCharsets.UTF_8) + run.errors();
	}

}
