package com.deblox.dockermod.features.backups;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Ends the commands of {@code copy.sh} that replace data at each of their steps, and
 * rolls them back.
 */
@EnabledOnOs(OS.LINUX)
class SwapScriptTests {

	private static final String SETUP = """
			mkdir -p {backup/,}folders/db/sub folders/db/left former spare volume
			echo today | tee folders/db/{sub/rows,wal,left/photo} folders/file volume/rows >/dev/null
			echo yesterday | tee backup/folders/{db/sub/rows,db/dropped,file,new} >/dev/null
			chmod 700 folders/db; ln -s sub folders/db/link
			state() { find folders volume -printf '%p %y %m %l\\n' | sort; grep -r . folders volume | sort; }
			copy() { TMPDIR=$PWD bash "$SCRIPT" "$@" -folders/db/left; }
			replace() {
			  copy withdraw folders/{db,file} && copy deliver folders/{db,file,new} && copy set_aside volume former/volumes/one
			}
			roll_back() { copy put_back volume former/volumes/one spare/volumes/one && copy undeliver folders/{db,file}; }
			# each step ends with a sync, at which the command dies
			sync() { echo >>"$STEPS"; (($(wc -l <"$STEPS") != CRASH)) || exit 9; }
			export -f sync; export STEPS=$PWD/steps
			state >before
			""";

	@TempDir
	private Path folder;

	@Test
	void replaceKeepsTheFormerDataAndWhatIsLeftOut() throws Exception {
		assertThat(run(0, "replace; grep -r . folders former/{folders,volumes} volume").lines())
			.containsExactlyInAnyOrder("folders/db/sub/rows:yesterday", "folders/db/dropped:yesterday",
					"folders/file:yesterday", "folders/new:yesterday", "folders/db/left/photo:today",
					"former/folders/db/sub/rows:today", "former/folders/db/wal:today", "former/folders/file:today",
					"former/volumes/one/rows:today");
	}

	@Slow(sample = { 2, 9 })
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14 })
	void rollbackAfterACrashBringsAllBackAndSparesNewFiles(int crash) throws Exception {
		assertThat(run(crash, """
				written=
				if replace; then written=yes; touch folders/db/order volume/order; fi
				roll_back || true
				roll_back
				[[ -z $written ]] || ls spare/{folders/db,volumes/one}/order >/dev/null
				state | diff before -
				""")).isEmpty();
	}

	private String run(int crash, String script) throws Exception {
		ProcessBuilder bash = new ProcessBuilder("bash", "-euc", SETUP + script).directory(this.folder.toFile());
		bash.environment().put("SCRIPT", Path.of("src/main/resources/copy.sh").toAbsolutePath().toString());
		bash.environment().put("CRASH", String.valueOf(crash));
		ProgramRun run = ProgramRun.of(bash, "", Duration.ofMinutes(2));
		String output = new String(run.output(), StandardCharsets.UTF_8);
		assertThat(run.succeeded()).as(output + run.errors()).isTrue();
		return output;
	}

}
