package com.deblox.dockermod.base.engine;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Released nodes and commands, and the web UI, look for the {@link ReleasedPhrases}. */
class PhraseFormatsTests {

	@Test
	void phrasesAreThoseOfTheReleases() {
		assertThat(ReleasedPhrases.TOKEN).isEqualTo("This token of ");
		assertThat(ReleasedPhrases.SIGN_IN_AGAIN).isEqualTo(": sign in again");
		assertThat(ReleasedPhrases.LAST_LINES).isEqualTo(". Its last lines: ");
		assertThat(ReleasedPhrases.WAS_FIRST).isEqualTo(", which was here first");
		assertThat(ReleasedPhrases.IS_LOST).isEqualTo(", which is lost");
		assertThat(ReleasedPhrases.OF_CONTAINER).isEqualTo("the container ");
		assertThat(ReleasedPhrases.NO_LASTING_ADDRESS).isEqualTo(" no lasting address in a spread network: ");
		assertThat(ReleasedPhrases.OUT_OF_MEMORY).isEqualTo("it ran out of memory");
		assertThat(ReleasedPhrases.ENDED).isEqualTo("its command ended with ");
		assertThat(ReleasedPhrases.HEALTHY).isEqualTo("Healthy");
		assertThat(ReleasedPhrases.STOPPING_OLD).isEqualTo("Stopping the old one");
		assertThat(ReleasedPhrases.STOPPED_OLD).isEqualTo("Stopped the old one");
		assertThat(ReleasedPhrases.ROLLING_BACK).isEqualTo("Rolling back");
		assertThat(ReleasedPhrases.ROLLED_BACK).isEqualTo("The deploy is rolled back: all services are as they were");
	}

	@Test
	void webUiLooksForThePhrasesOfARollback() {
		assertThat(Path.of("src/main/web/src/projects/run.ts")).content()
			.contains("'" + ReleasedPhrases.ROLLING_BACK + "'", "'" + ReleasedPhrases.ROLLED_BACK + ".'");
	}

}
