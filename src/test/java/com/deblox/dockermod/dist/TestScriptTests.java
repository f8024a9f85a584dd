package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the functions of {@code script/test}, with fakes for Maven and the lab.
 */
class TestScriptTests {

	/**
	 * The fake Maven writes a report for each class. RESULTS_… has a class's results in
	 * order, and CRASH ends the tests' process.
	 */
	private static final String RUN = """
			set -euo pipefail
			for file in lab/basics lab/processes testing/{phases,surefire,labs}; do source "$SCRIPTS/$file.sh"; done
			cd "$CLONE"
			keep_lab_logs() { :; }
			maven() {
			  local reports=${1#*=} classes class results failures status=0
			  classes=$(grep -o -- '-Dtest=[^ ]*' <<<"$*" | cut -d= -f2)
			  mkdir "$reports"
			  for class in ${classes//,/ }; do
			    echo "$class" >>calls
			    results=RESULTS_$class
			    failures=$(cut -d' ' -f"$(grep -cx "$class" calls)" <<<"${!results} " | grep -c fails) || true
			    echo "<testsuite name=\\"a.$class\\" errors=\\"0\\" failures=\\"$failures\\">" >"$reports/TEST-a.$class.xml"
			    ((failures == 0)) || for test in first second; do
			      printf 'a.%s <<< FAILURE!\\nthe %s\\nmessage\\n\\tat a\\n' "$test" "$test"
			    done >"$reports/a.$class.txt"
			    [[ $failures == 0 || $* == *failure.ignore* ]] || status=1
			  done
			  [[ -z ${CRASH-} ]] && return $status
			}
			whole() { begin lab test_in_lab fake "$CLASSES"; finish; }
			run whole
			""";

	@TempDir
	private Path clone;

	@Test
	void labClassWhenItFailsOnceInCiRunsAgainOnANewLabAndIsNamedAsFlaky() throws Exception {
		Ended run = run("true", "GoodLabTests,FlakyLabTests");
		assertThat(run.status()).as(run.said()).isZero();
		assertThat(calls()).containsExactly("up", "registry", "GoodLabTests", "FlakyLabTests", "down", "up", "registry",
				"FlakyLabTests");
		assertThat(run.said()).endsWith("""
				flaky (failed once, and passed on a new lab):
				  FlakyLabTests: a.first: the first message""");
	}

	@Test
	void labClassWhenItFailsTwiceFailsTheRun() throws Exception {
		Ended run = run("true", "BadLabTests");
		assertThat(run.status()).as(run.said()).isOne();
		assertThat(calls()).filteredOn("BadLabTests"::equals).hasSize(2);
		assertThat(run.said()).contains("FAILED after").doesNotContain("flaky");
	}

	@Test
	void runWhenNothingFailsNamesNothingAsFlaky() throws Exception {
		Ended run = run("true", "GoodLabTests");
		assertThat(run.status()).as(run.said()).isZero();
		assertThat(run.said()).doesNotContain("flaky");
		assertThat(calls()).doesNotContain("down");
	}

	@Test
	void labClassWhenADeveloperRunsItGetsNoSecondTry() throws Exception {
		assertThat(run("", "FlakyLabTests").status()).isOne();
		assertThat(calls()).containsOnlyOnce("FlakyLabTests");
	}

	@Test
	void fastClassGetsNoSecondTry() throws Exception {
		assertThat(run("true", "FlakyLabTests,FlakyTests").status()).isOne();
		assertThat(calls()).containsOnlyOnce("FlakyTests");
	}

	@Test
	void runWhenItsProcessCrashesGetsNoSecondTry() throws Exception {
		assertThat(run("true", "FlakyLabTests", "CRASH=1").status()).isOne();
		assertThat(calls()).containsOnlyOnce("FlakyLabTests");
	}

	/** A tag that one of these lists lacks would run nowhere, or with the fast tests. */
	@Test
	void partsOfAReleaseAreTheSameInTheTestsTheScriptThePomAndTheWorkflow() throws IOException {
		List<String> tags = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				tags.addAll(found(file, "@Tag\\(\"release-(\\w+)"));
			}
		}
		assertThat(found(Path.of("script/test"), "RELEASE_PARTS=\\((.*)\\)")).hasSameElementsAs(tags);
		assertThat(found(Path.of("pom.xml"), ",release-(\\w+)")).hasSameElementsAs(tags);
		assertThat(found(Path.of(".github/workflows/daily.yml"), "part: \\[(.*)]")).hasSameElementsAs(tags);
	}

	private static List<String> found(Path file, String pattern) throws IOException {
		return Pattern.compile(pattern)
			.matcher(Files.readString(file))
			.results()
			.flatMap((match) -> Stream.of(match.group(1).split(",? ", -1)))
			.toList();
	}

	private Ended run(String ci, String classes, String... variables) throws IOException, InterruptedException {
		Path cluster = Files.createDirectory(this.clone.resolve("script")).resolve("cluster");
		Files.writeString(cluster, "#!/bin/sh\necho \"$1\" >>calls\n");
		Files.setPosixFilePermissions(cluster, PosixFilePermissions.fromString("rwx------"));
		List<String> command = new ArrayList<>(
				List.of("env", "RESULTS_GoodLabTests=passes", "RESULTS_FlakyLabTests=fails passes",
						"RESULTS_FlakyTests=fails passes", "RESULTS_BadLabTests=fails fails"));
		command.addAll(List.of(variables));
		command.addAll(List.of("bash", "-c", RUN));
		return Ended.of(command, Map.of("CI", ci, "CLASSES", classes, "CLONE", this.clone.toString(), "SCRIPTS",
				Path.of("script").toAbsolutePath().toString()));
	}

	private List<String> calls() throws IOException {
		return Files.readAllLines(this.clone.resolve("calls"));
	}

}
