package com.deblox.dockermod.base.formats;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import com.deblox.dockermod.QuickRun;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Transcript}. */
class TranscriptTests {

	@Test
	void textIsPlainAndKeepsItsIndentation() {
		assertThat(new Transcript().add("\u001b[1;31mError\u001b[0m\r\n  File a\n\tb\u001b]0;title\u0007\u202e").text())
			.isEqualTo("Error\n  File a\n\tb?]0;title??");
	}

	@Test
	void longLineIsLeftOutAndNeverCut() {
		assertThat(new Transcript(400).add("a\n" + "secret".repeat(20) + "\nb").text())
			.isEqualTo("a\n[A long line is left out.]\nb");
	}

	@Test
	void anyOutputKeepsWholeLinesOfBothEndsWithinTheBound() {
		long seed = QuickRun.seed();
		Random random = new Random(seed);
		for (int round = 0; round < 300; round++) {
			List<String> lines = IntStream.range(0, 1 + random.nextInt(60))
				.mapToObj((number) -> number + "ü€".repeat(random.nextInt(20)))
				.toList();
			String whole = String.join("\n", lines);
			String text = new Transcript(1000).add(whole).text();
			List<String> kept = text.lines().toList();
			int gap = kept.indexOf(Transcript.GAP);
			assertThat(text.getBytes(StandardCharsets.UTF_8).length).as("seed %d", seed).isLessThan(1000);
			assertThat(new Transcript(1000).add(text).text()).as("seed %d", seed).isEqualTo(text);
			if (whole.getBytes(StandardCharsets.UTF_8).length < 1000) {
				assertThat(text).as("seed %d", seed).isEqualTo(whole);
			}
			else {
				assertThat(lines).as("seed %d", seed)
					.startsWith(kept.subList(0, gap).toArray(String[]::new))
					.endsWith(kept.subList(gap + 1, kept.size()).toArray(String[]::new));
			}
		}
	}

}
