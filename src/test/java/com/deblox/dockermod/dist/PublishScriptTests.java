package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the last step of the release workflow on the files of two processors, with a fake
 * {@code gh}.
 */
@EnabledOnOs(OS.LINUX)
class PublishScriptTests {

	private static final String WORKFLOW = """
			step=$(sed -n 's/^ *- run: \\(script.publish .*\\)/\\1/p' .github/workflows/release.yml)
			mkdir "$1/bin" && cp -r --parents script/publish "$1" && cd "$1"
			cat >bin/gh <<'END' && chmod +x bin/gh
			#!/bin/bash -e
			echo "${@##*/}" && cd "${8%/*}" && cat notes.md && sha256sum --check SHA256SUMS
			END
			for made in ubuntu-24.04:amd64 ubuntu-24.04-arm:arm64; do
			  folder=artifacts/${made%:*}
			  mkdir -p $folder && echo "the notes" >$folder/notes.md
			  for file in dockermod-2.0.0.jar dockermod_2.0.0_${made#*:}.deb; do echo $file >$folder/$file; done
			  (cd $folder && sha256sum dockermod* >SHA256SUMS)
			done
			eval "$2"
			PATH=$1/bin:$PATH GITHUB_REF_NAME=v2.0.0 bash -c "$step"
			""";

	@TempDir
	private Path folder;

	@Test
	void releaseHasTheFilesOfBothProcessorsAndTheirChecksums() throws IOException, InterruptedException {
		Ended ended = publish("");
		assertThat(ended.status()).as(ended.said()).isZero();
		assertThat(ended.said().lines()).containsExactly(
				"release create v2.0.0 --verify-tag --title v2.0.0 --notes-file notes.md dockermod-2.0.0.jar "
						+ "dockermod_2.0.0_amd64.deb dockermod_2.0.0_arm64.deb SHA256SUMS",
				"the notes", "dockermod-2.0.0.jar: OK", "dockermod_2.0.0_amd64.deb: OK",
				"dockermod_2.0.0_arm64.deb: OK");
	}

	@Test
	void damagedFilePublishesNothing() throws IOException, InterruptedException {
		Ended ended = publish("echo cut >artifacts/ubuntu-24.04-arm/dockermod_2.0.0_arm64.deb");
		assertThat(ended.status()).isEqualTo(2);
		assertThat(ended.said()).contains("nothing is published").doesNotContain("release create");
	}

	private Ended publish(String before) throws IOException, InterruptedException {
		return Ended.of(List.of("bash", "-ec", WORKFLOW, "bash", this.folder.toString(), before),
				Map.of("LC_ALL", "C"));
	}

}
