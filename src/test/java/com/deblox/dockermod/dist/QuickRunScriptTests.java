package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what {@code script/test} compiles and prints, with a fake for Maven.
 */
class QuickRunScriptTests {

	/** The fake Maven compiles only what has no class, and notes it in a file. */
	private static final String CLONE = """
			set -euo pipefail
			for file in lab/{basics,processes,application} testing/{phases,build,surefire}; do source "$SCRIPTS/$file.sh"; done
			cd "$CLONE"
			mkdir -p src/{main,test,bench}/java jdk
			touch src/main/java/A.java src/test/java/A.java pom.xml jdk/release compiled
			jdk() { echo jdk; }
			javac() { [[ -e target/$2/A.class ]] || { mkdir -p "target/$2"; cp "src/$1/java/A.java" "target/$2/A.class"; echo "$1" >>compiled; }; }
			maven() { javac main classes; [[ $* == *test.skip* ]] || javac test test-classes; }
			""";

	@TempDir
	private Path clone;

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			true                                  | ''
			touch src/main/java/A.java            | ''
			echo 1 >src/test/java/A.java          | test
			echo 1 >src/main/java/Constants.java  | main test
			echo 1 >pom.xml                       | main test
			echo 1 >jdk/release                   | main test
			echo 1 >target/classes/A.class        | main
			echo 1 >target/test-classes/B.class   | test
			""")
	void compileAllKeepsOnlyTheClassesThatItHasMadeOfTheSameSources(String change, String compiled) throws Exception {
		run("twice() { compile_all; " + change + "; : >compiled; compile_all; }; run twice");
		assertThat(this.clone.resolve("compiled")).content().isEqualToIgnoringWhitespace(compiled);
	}

	@Test
	void compileAllKeepsTheClassesOfTheLab() throws Exception {
		run("""
				JAR=target/dockermod.jar
				need_jdk() { :; }; digest_of() { :; }; digest_of_sources() { :; }
				mkdir target
				build_if_changed
				run compile_all
				""");
		assertThat(this.clone.resolve("compiled")).hasContent("main\ntest");
	}

	@Test
	void runWhileAPhaseIsSilentNamesIt() throws Exception {
		assertThat(run("""
				TICK_SECONDS=0.05
				silent() { until grep -q 'running: compiler' said || ((SECONDS > 30)); do sleep 0.05; done; }
				(run phase compiler silent) >said
				cat said
				""")).contains("running: compiler");
	}

	@Test
	void runWhenACommandHasFailedEndsWithItsLastLinesAndItsPhase() throws Exception {
		assertThat(run("""
				linter() { echo 'a finding'; false; }
				whole() { begin Checkstyle quietly checkstyle linter; begin tests true; finish; }
				set +e
				(set -e; run whole)
				echo "status $?"
				""")).containsPattern(
				"(?s)Phases.*checkstyle.log\na finding\nFailed or interrupted: Checkstyle\nFAILED.*status 1");
	}

	@Test
	void runEndsWithTheNumberOfTestsThatItHasLeft() throws Exception {
		assertThat(
				run("""
						maven() {
						  mkdir "$RESULTS/fast"
						  printf '<skipped message="%s"/>\\n' "$LEFT_TO_ALL" 'no Node.js' "$LEFT_TO_ALL" >"$RESULTS/fast/TEST-a.ATests.xml"
						}
						run surefire fast
						"""))
			.containsOnlyOnce("Skipped in")
			.containsPattern("\n2 of the skipped tests .* left to script/test all.*\nPassed in");
	}

	private String run(String script) throws IOException, InterruptedException {
		Ended run = Ended.of(List.of("bash", "-c", CLONE + script),
				Map.of("CLONE", this.clone.toString(), "SCRIPTS", Path.of("script").toAbsolutePath().toString()));
		assertThat(run.status()).as(run.said()).isZero();
		return run.said();
	}

}
