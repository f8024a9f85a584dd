package com.deblox.dockermod.features.deploys.runs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The output of a run.
 */
class RunOutputTests {

	@Test
	void followerWhenSlowGetsTheNewestLinesAndTheEnd() throws IOException {
		RunOutput progress = new RunOutput(() -> {
		});
		BufferedReader reader = new BufferedReader(new InputStreamReader(progress.follow(), StandardCharsets.UTF_8));
		progress.print(" first ");
		assertThat(reader.readLine()).isEqualTo("{\"line\":\"first\"}");
		IntStream.range(0, 10_000).forEach((i) -> progress.print("n" + i));
		progress.end(null);
		assertThat(reader.lines()).hasSize(500).endsWith("{\"line\":\"n9999\"}", "{\"done\":true}");
	}

}
