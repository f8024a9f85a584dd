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
		Path script = Files.createDirectory(this.clone.resolve("script")).resolve("jdk");
		Files.writeString(script, "#!/bin/sh\n[ -e " + JDK + " ] || { echo 'Install a JDK.' >&2; exit 1; }\n");
		Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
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

	@Test
	void needNodeInstallsOnlyAsRoot() throws Exception {
		assertThat(run("need_node", USER).status()).isZero();
		assertThat(calls()).isEmpty();
		assertThat(run("need_node", ROOT).status()).isZero();
		assertThat(calls()).containsExactly("install nodejs npm");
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

	private void write(String file, String text) throws IOException {
		Files.writeString(this.clone.resolve(file), text);
	}

	private List<String> calls() throws IOException {
		return Files.readAllLines(this.clone.resolve("calls"));
	}

}
