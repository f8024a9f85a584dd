package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@code script/package} on an imitated Mac without Java.
 */
class PackageScriptTests {

	private static final String MAC = """
			mkdir -p "$1/script" "$1/bin" "$1/target" "$1/jdk-25-jre/Contents/Home/bin"
			cp script/package script/dockermod "$1/script"
			cd "$1"
			program() { printf '#!/bin/sh\\n%s\\n' "$2" >"$1" && chmod +x "$1"; }
			program script/jdk 'exit 1'
			program jdk-25-jre/Contents/Home/bin/java 'echo "Java for macOS: $*"'
			program bin/uname '[ "$1" = -s ] && echo Darwin || echo arm64'
			program bin/curl 'echo "$9" && tar -czf "$8" jdk-25-jre'
			program bin/docker '[ "$2" != build ] || { [ "${10}" = linux/amd64 ] && mkdir "$6" && touch "$6/dockermod.jar" "$6/dockermod_2_amd64.deb"; }'
			touch target/dockermod_1_amd64.deb target/dockermod_1_arm64.deb
			PATH=$1/bin:$PATH script/package $2
			""";

	@TempDir
	private Path folder;

	@Test
	void packageIsForTheServersAndJavaForTheLaptop() throws IOException {
		ProgramRun run = run("");
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		assertThat(run.text()).contains("/mac/aarch64/jre/", "Java for macOS", "dockermod_2_amd64.deb")
			.doesNotContain("dockermod_1_");
	}

	@Test
	void failedBuildKeepsTheFormerPackage() throws IOException {
		ProgramRun run = run("arm64");
		assertThat(run.succeeded()).isFalse();
		assertThat(run.errors()).contains("The package for arm64 could not be built");
		assertThat(this.folder.resolve("my clone/target/dockermod_1_arm64.deb")).exists();
	}

	private ProgramRun run(String architecture) throws IOException {
		return ProgramRun.of(
				new ProcessBuilder("sh", "-ec", MAC, "sh", this.folder.resolve("my clone").toString(), architecture),
				"", Duration.ofMinutes(1));
	}

}
