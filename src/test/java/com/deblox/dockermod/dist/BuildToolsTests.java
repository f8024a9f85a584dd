package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how the lab gets the JDK, Node.js and compose, with a fake apt.
 */
@EnabledOnOs(OS.LINUX)
class BuildToolsTests {

	private static final String JDK = "openjdk-25-jdk-headless";

	private static final int ROOT = 0;

	private static final int USER = 1000;

	/**
	 * The file {@code mirror} has the packages of the Debian release, {@code lists} those
	 * that apt knows, and {@code calls} what apt was told to do.
	 */
	private static final String MACHINE = """
			set -euo pipefail
			source script/lab/basics.sh
			source script/lab/packages.sh
			source script/lab/docker.sh
			cd "$CLONE"
			has() { [[ $1 == apt-get ]]; }
			apt-get() { echo "${*: -1}" >>calls && cp mirror lists; }
			apt-cache() { ! grep -qx "$2" lists || echo "Package: $2"; }
			install_quietly() { echo "install $*" >>calls && touch "$@"; }
			""";

	@TempDir
	Path clone;

	@BeforeEach
	void createMachine() throws IOException {
		writeProgram("script/jdk", "[ -e " + JDK + " ] || { echo 'Install a JDK.' >&2; exit 1; }");
		write("mirror", JDK);
		write("lists", "");
		write("calls", "");
	}

	@Test
	void needJdkWhenMachineHasOneLeavesAptAlone() throws Exception {
		write(JDK, "");
		assertThat(run("need_jdk", ROOT)).isEqualTo(new Ended(0, ""));
		assertThat(calls()).isEmpty();
	}

	@Test
	void needJdkWhenAptKnowsThePackageInstallsIt() throws Exception {
		write("lists", JDK);
		assertThat(run("need_jdk", ROOT).status()).isZero();
		assertThat(calls()).containsExactly("install " + JDK);
	}

	@Test
	void needJdkWhenMachineHasNoPackageListsGetsThemFirst() throws Exception {
		assertThat(run("need_jdk", ROOT).status()).isZero();
		assertThat(calls()).containsExactly("update", "install " + JDK);
	}

	@Test
	void needJdkWhenDebianHasNoPackageSaysWhatToInstall() throws Exception {
		write("mirror", "openjdk-17-jdk-headless");
		assertThat(run("need_jdk", ROOT)).isEqualTo(new Ended(1, "Install a JDK."));
		assertThat(calls()).containsExactly("update");
	}

	@Test
	void needJdkWhenUserIsNotRootSaysWhatToInstall() throws Exception {
		assertThat(run("need_jdk", USER)).isEqualTo(new Ended(1, "Install a JDK."));
		assertThat(calls()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "v26.0.0", "v100.1.0" })
	void needNodeWhenItIsNewEnoughSaysNothing(String version) throws Exception {
		installNode(version, "npm");
		assertThat(run("PATH=$CLONE/bin; need_node; has_node", USER)).isEqualTo(new Ended(0, ""));
	}

	@ParameterizedTest
	@CsvSource({ "v25.9.0, npm, Node.js v25.9.0", "v8.17.0, npm, Node.js v8.17.0", "'', npm, no Node.js",
			"v26.0.0, yarn, no npm" })
	void needNodeWhenItIsOldOrMissingSaysWhatToInstall(String version, String manager, String found) throws Exception {
		installNode(version, manager);
		Ended run = run("PATH=$CLONE/bin; has_node || need_node", ROOT);
		assertThat(run.status()).isOne();
		assertThat(run.said()).hasLineCount(1).contains("needs Node.js 26", "has " + found + ":", "https://nodejs.org");
		assertThat(calls()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "2.1.0-SNAPSHOT, 0, This build has no web UI", "2.1.0, 1, -Dpage.skip" })
	void buildPageWhenNodeIsOldLeavesItOutOnlyOfASnapshot(String version, int status, String said) throws Exception {
		installNode("v20.19.2", "npm");
		Ended run = run("PATH=$CLONE/bin:$PATH \"$OLDPWD/script/build-page\" \"$CLONE/out\" " + version, USER);
		assertThat(run.status()).isEqualTo(status);
		assertThat(run.said()).contains("needs Node.js 26", said);
	}

	@Test
	void unpackPackagesWhenMachineLacksDebiansKeysInstallsThemFirst() throws Exception {
		Ended run = run("""
				rm lists
				dpkg() { :; }
				DEBIAN_KEYRING=debian-archive-keyring
				unpack_packages sid first
				unpack_packages sid second
				""", ROOT);
		assertThat(run.status()).as(run.said()).isZero();
		assertThat(calls()).containsExactly("install debian-archive-keyring", "update", "first", "update", "second");
	}

	@Test
	void composeIsTheDownloadedOneOrTheMachinesOrOneThatIsInstalledLater() throws Exception {
		Ended run = run("""
				DOCKERS=cache DOCKER_FOLDER=config PLUGIN_FOLDERS=(manual packaged)
				link() { make_docker_config; readlink config/cli-plugins; }
				link
				install -D script/jdk manual/docker-compose
				link
				mkdir -p cache/sid/usr/libexec/docker/cli-plugins
				link
				""", ROOT);
		assertThat(run).isEqualTo(new Ended(0, "packaged\nmanual\ncache/sid/usr/libexec/docker/cli-plugins"));
	}

	/** Bash takes {@code EUID} from its environment. */
	private Ended run(String function, int user) throws IOException, InterruptedException {
		return Ended.of(List.of("bash", "-c", MACHINE + function),
				Map.of("CLONE", this.clone.toString(), "EUID", Integer.toString(user)));
	}

	/** An empty version installs no Node.js. */
	private void installNode(String version, String packageManager) throws IOException {
		writeProgram("script/nodejs", Files.readString(Path.of("script/nodejs")));
		writeProgram("bin/" + packageManager, "");
		if (!version.isEmpty()) {
			writeProgram("bin/node", "echo " + version);
		}
	}

	private void writeProgram(String file, String commands) throws IOException {
		Path program = this.clone.resolve(file);
		Files.createDirectories(program.getParent());
		Files.writeString(program, "#!/bin/sh\n" + commands + "\n");
		Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
	}

	private void write(String file, String text) throws IOException {
		Files.writeString(this.clone.resolve(file), text);
	}

	private List<String> calls() throws IOException {
		return Files.readAllLines(this.clone.resolve("calls"));
	}

}
