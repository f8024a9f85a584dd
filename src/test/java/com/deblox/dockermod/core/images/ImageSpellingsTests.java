package com.deblox.dockermod.core.images;

import com.deblox.dockermod.base.client.DaemonSamples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** An image is the same on all hosts, in whichever order their daemons write its keys. */
class ImageSpellingsTests extends AbstractImageTrackerTests {

	private static final String TAG = "shop:1";

	/** What earlier releases have stored on the host that has built the image. */
	private static final String SORTED = "dcad9df817219858a54b060b461b9479";

	/** What they have stored for a copy in Docker 29. */
	private static final String DECLARED = "9d8d51bfeb2176c8d3966352c05d41bf";

	@BeforeEach
	void describe() {
		this.images.answers.put("shop", DaemonSamples.image("29-containerd").toString());
	}

	@ParameterizedTest
	@ValueSource(strings = { "28-classic", "29-built", "29-containerd", "29-partial" })
	void identityIsTheSameForEachDaemonAndStore(String sample) {
		ObjectNode image = DaemonSamples.image(sample);
		assertThat(ImageContent.of(image)).isEqualTo(SORTED);
		image.withObject("/Config/ExposedPorts").removeAll().putObject("80");
		assertThat(ImageContent.of(image)).isEqualTo(SORTED);
		image.withObject("/Config/Healthcheck").put("Retries", 5);
		assertThat(ImageContent.of(image)).isNotIn(SORTED, DECLARED);
	}

	@ParameterizedTest
	@ValueSource(strings = { SORTED, DECLARED })
	void copyTakesTheSpellingOfItsOriginal(String spelling) {
		put(new ImageTag(TAG, OTHER, spelling, "shop", true, 5000, false));
		copy(TAG, "shop");
		assertThat(this.index.holders(TAG)).containsExactly(SELF, OTHER);
	}

	@Test
	void imageTakesTheSpellingOfTheLatestEntryWithoutBecomingNewer() {
		this.images.tag(TAG, "shop");
		this.tracker.reconcile();
		assertThat(this.index.all(TAG)).extracting(ImageTag::content).containsExactly(SORTED);

		ImageTag later = new ImageTag(TAG, OTHER, DECLARED, "shop", true, 5000, false);
		put(later);
		assertThat(this.tracker.mayRespell(later)).isTrue();
		this.time.set(9000);
		this.tracker.reconcile();
		assertThat(this.tracker.mayRespell(later)).isFalse();
		assertThat(this.index.holders(TAG)).containsExactlyInAnyOrder(SELF, OTHER);
		assertThat(this.index.lastChange(TAG)).isEqualTo(5000);
	}

}
