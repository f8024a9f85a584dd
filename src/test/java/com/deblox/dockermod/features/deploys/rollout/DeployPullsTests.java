package com.deblox.dockermod.features.deploys.rollout;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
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

	@ParameterizedTest
	@CsvSource({ "volume, data, false, team, true", "volume, data, true, team, false",
			"bind, /srv/data, false, team, true", "bind, /var/run/docker.sock, false, team, false",
			"tmpfs, '', false, dockermod.backup.dump, true", "volume, data, false, dockermod.domain, false",
			"volume, data, false, dockermod.schedule, false" })
	void keepsDataWhenImageDeclaresNoVolumeFollowsTheService(String type, String source, boolean isReadOnly,
			String label, boolean keeps) {
		JsonNode service = JsonMapper.shared()
			.valueToTree(Map.of("labels", Map.of(label, "set"), "volumes",
					List.of(Map.of("type", type, "source", source, "read_only", isReadOnly))));
		assertThat(DeployImages.keepsData(new ComposeService("redis", service),
				new ImageDetails(JsonMapper.shared().valueToTree(Map.of("Id", "1"))), false))
			.isEqualTo(keeps);
	}

}
