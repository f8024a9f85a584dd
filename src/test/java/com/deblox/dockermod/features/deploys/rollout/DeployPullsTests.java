package com.deblox.dockermod.features.deploys.rollout;

import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class DeployPullsTests {

	@ParameterizedTest
	@CsvSource({ "always, true", "missing, false", "if_not_present, false", "daily, true", "weekly, false",
			"every_1d23h, true", "every_2d1h, false" })
	void isDueForAnImageOfTwoDaysFollowsThePolicy(String policy, boolean isDue) {
		ImageDetails image = new ImageDetails(JsonMapper.shared()
			.valueToTree(Map.of("Metadata", Map.of("LastTagTime", "2026-01-01T02:00:00.5+02:00"))));
		assertThat(DeployPulls.isDue(policy, image, Instant.parse("2026-01-03T00:00:00Z"))).isEqualTo(isDue);
	}

}
