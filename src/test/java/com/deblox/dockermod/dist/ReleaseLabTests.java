package com.deblox.dockermod.dist;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The files of a release, and the versions of builds between two releases.
 */
@Tag("release-bytes")
class ReleaseLabTests {

	/** The other clone is in another directory, time zone and umask. */
	private static final String RELEASE = """
			umask 0077
			git clone --quiet --no-hardlinks . "$1"
			cd "$1"
			TZ=Asia/Tokyo LC_ALL=C timeout -s KILL 900 script/release --snapshot
			cd target/release
			sha256sum --check --quiet SHA256SUMS
			docker load --quiet --input dockermod-image_*.tar.gz
			""";

	private static final String VERSION = """
			cd "$1"
			./mvnw -B -q -Pjar generate-resources
			cat target/classes/META-INF/build-info.properties
			""";

	private final Lab lab = Lab.running();

	@TempDir
	private Path folder;

	@BeforeEach
	void needClone() {
		Assumptions.assumeTrue(Files.exists(Path.of(".git")), "only a clone knows its commits");
	}

	@AfterEach
	void removeImages() throws Exception {
		run("docker images --quiet 'dockermod*' | sort -u | xargs --no-run-if-empty docker rmi --force; "
				+ "docker rmi --force node:26-trixie-slim debian:13-slim; docker image prune --force");
	}

	@Test
	void releaseWhenMadeInTwoClonesHasSameBytes() throws Exception {
		Assumptions.assumeTrue(run("git status --porcelain").isEmpty(), "this build has changes without a commit");
		this.lab.run("base-image", "node1");
		run("docker tag dockermod-base node:26-trixie-slim; docker tag dockermod-base debian:13-slim");
		String made = run(RELEASE);
		String sums = run("cd target; sha256sum dockermod.jar dockermod.cdx.json dockermod_*.deb | cut -d ' ' -f 1");
		assertThat(sums.lines()).hasSize(3).allMatch(made::contains);
	}

	@Test
	void releaseWhenTagOrNotesAreMissingIsRefused() throws Exception {
		assertThat(run("git clone --quiet --no-tags . \"$1\"; cd \"$1\"; ! script/release"))
			.contains("This commit has no tag of a release");
		assertThat(run("cd \"$1\"; git tag v99.0.0; ! script/release"))
			.contains("CHANGELOG.md has no section '## [99.0.0]'");
		assertThat(run("cd \"$1\"; touch new; ! script/release")).contains("This clone has changes without a commit");
	}

	@Test
	void versionWhenBuiltFromArchiveNamesCommit() throws Exception {
		String commit = run("git rev-parse HEAD");
		run("mkdir \"$1\"; git archive HEAD | tar -x -C \"$1\"");
		assertThat(run(VERSION)).contains("build.commit=" + commit)
			.containsPattern("build.version=.*~[0-9]{14}\\." + commit.substring(0, 8) + "$");
		run("git show HEAD:src/build/commit.properties >\"$1/src/build/commit.properties\"");
		assertThat(run(VERSION)).contains("build.commit=unknown")
			.containsPattern("build.version=.*~[0-9]{14}\\.unknown$");
	}

	@Test
	void versionWhenSnapshotIsBetweenEarlierSnapshotAndRelease() throws Exception {
		String version = run("dpkg-deb --field target/dockermod_*.deb Version");
		assertThat(version).isEqualTo(ProgramVersion.current());
		run("dpkg --compare-versions " + version + " gt 2.0.0~20261221233722");
		run("dpkg --compare-versions " + version + " lt " + version.replaceFirst("~.*", ""));
	}

	private String run(String script) throws Exception {
		ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script, "release",
				this.folder.resolve("another-and-longer").toString())
			.redirectErrorStream(true);
		builder.environment().put("DOCKER_HOST", this.lab.engineSocket("node1"));
		builder.environment().put("DOCKER_CONFIG", this.lab.dockerConfig());
		Process process = builder.start();
		process.getOutputStream().close();
		try {
			String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			assertThat(process.waitFor()).as(said).isZero();
			return said.strip();
		}
		finally {
			process.destroyForcibly();
		}
	}

}
