package com.deblox.dockermod.base.formats;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The views of a service, its mounts and its volumes. */
class ComposeServiceTests {

	private static final JsonNode MODEL = JsonMapper.shared()
		.readTree(
				"""
						{"services": {
						  "web": {"deploy": {"replicas": 3}, "environment": {"PRICE": "5$$", "UNSET": null}, "tmpfs": ["/run/:size=1m"],
						    "ports": [{"target": 80}, {"target": 81, "published": "8081"}],
						    "volumes": [{"type": "bind", "source": "/srv/$$a", "target": "/$$a/", "read_only": true}, {"type": "volume", "target": "/b"}]},
						  "db": {}},
						 "volumes": {"disk": {"name": "shop_disk", "driver_opts": {"o": "bind", "device": "/mnt/$$"}}, "theirs": {"external": true}}}
						""");

	private final ComposeService web = ComposeService.allOf(MODEL).toList().getLast();

	@Test
	void serviceHasTheValuesThatItsContainersGet() {
		assertThat(ComposeService.allOf(MODEL)).map(ComposeService::replicas).containsExactly(1L, 3L);
		assertThat(this.web.environment()).isEqualTo(Map.of("PRICE", "5$", "UNSET", ""));
		assertThat(this.web.tmpfsPaths()).containsExactly("/run");
		assertThat(this.web.publishedPorts()).containsExactly("8081");
	}

	@Test
	void mountsHaveSingleDollarsAndThePathsOfTheDaemon() {
		assertThat(this.web.mounts()).map((one) -> one.source() + ":" + one.destination() + ":" + one.isReadOnly())
			.containsExactly("/srv/$a:/$a:true", ":/b:false");
	}

	@Test
	void volumeTellsItsFolderAndWhoCreatesIt() {
		assertThat(ComposeVolume.of(MODEL, "disk").folder()).contains("/mnt/$");
		assertThat(ComposeVolume.of(MODEL, "theirs").folder()).isEmpty();
		assertThat(List.of("disk", "theirs", "missing"))
			.filteredOn((key) -> ComposeVolume.of(MODEL, key).isCreatedByCompose())
			.containsExactly("disk");
	}

}
