package com.deblox.dockermod.base.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class ImageDetailsTests {

	@ParameterizedTest
	@CsvSource({ "28-classic, false", "29-built, false", "29-containerd, false", "29-partial, true" })
	void isPartialWhenTheStoreLacksALayer(String sample, boolean isPartial) {
		ImageDetails image = new ImageDetails(DaemonSamples.image(sample));
		assertThat(image.isPartial()).isEqualTo(isPartial);
		assertThat(image.isWhole()).isEqualTo(!isPartial);
	}

	@Test
	void isWholeWhenANodeWithholdsTheManifestsIsFalse() {
		assertThat(new ImageDetails(DaemonSamples.image("29-partial").without("Manifests")).isWhole()).isFalse();
	}

	@Test
	void isPartialWhenOnlyAnotherPlatformIsMissingIsFalse() {
		ObjectNode image = DaemonSamples.image("29-containerd");
		image.withArray("Manifests")
			.addObject()
			.put("Available", false)
			.withObject("/ImageData/Platform")
			.put("os", "linux")
			.put("architecture", "arm64");
		assertThat(new ImageDetails(image).isPartial()).isFalse();
	}

}
