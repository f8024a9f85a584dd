package com.deblox.dockermod.base.engine;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes, the command and the web UI look for the {@link MatchedPhrases}. */
class MatchedPhrasesTests {

	@Test
	void phrasesAreThoseOfTheReleases() {
		assertThat(MatchedPhrases.TOKEN).isEqualTo("This token of ");
		assertThat(MatchedPhrases.SIGN_IN_AGAIN).isEqualTo(": sign in again");
		assertThat(MatchedPhrases.LAST_LINES).isEqualTo(". Its last lines: ");
		assertThat(MatchedPhrases.WAS_FIRST).isEqualTo(", which was here first");
		assertThat(MatchedPhrases.IS_LOST).isEqualTo(", which is lost");
		assertThat(MatchedPhrases.OF_CONTAINER).isEqualTo("the container ");
		assertThat(MatchedPhrases.NO_LASTING_ADDRESS).isEqualTo(" no lasting address in a spread network: ");
		assertThat(MatchedPhrases.OUT_OF_MEMORY).isEqualTo("it ran out of memory");
		assertThat(MatchedPhrases.ENDED).isEqualTo("its command ended with ");
		assertThat(MatchedPhrases.HEALTHY).isEqualTo("Healthy");
		assertThat(MatchedPhrases.STOPPING_OLD).isEqualTo("Stopping the old one");
		assertThat(MatchedPhrases.STOPPED_OLD).isEqualTo("Stopped the old one");
		assertThat(MatchedPhrases.ROLLING_BACK).isEqualTo("Rolling back");
		assertThat(MatchedPhrases.ROLLED_BACK).isEqualTo("The deploy is rolled back: all services are as they were");
	}

	@Test
	void webUiLooksForThePhrasesOfARollback() {
		assertThat(Path.of("src/main/web/src/projects/run.ts")).content()
			.contains("'" + MatchedPhrases.ROLLING_BACK + "'", "'" + MatchedPhrases.ROLLED_BACK + ".'");
	}

}
