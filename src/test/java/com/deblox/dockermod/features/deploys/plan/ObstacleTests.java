package com.deblox.dockermod.features.deploys.plan;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ComposeService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link Obstacle} and {@link UpdateConfig}.
 */
class ObstacleTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			{}                                                                      | ""
			{'ports':[{'target':80}]}                                               | ""
			{'ports':[{'published':'80'}]}                                          | publishes the port 80
			{'ports':[{'published':'80-82'}],FIRST}                                 | publishes the port 80-82
			{'networks':{'a':{'ipv4_address':'10.0.0.2'}},FIRST}                    | has a fixed address
			{'volumes':[{'type':'volume','target':'/data'}]}                        | writes to /data
			{'volumes':[{'type':'volume','target':'/data'}],FIRST}                  | ""
			{'volumes':[{'type':'bind','target':'/conf','read_only':true}]}         | ""
			{'tmpfs':[]}                                                            | writes to /cache
			{'networks':{'a':{'mac_address':'02:00:00:00:00:01'}}}                  | has mac_address
			{'network_mode':'container:vpn',FIRST}                                  | with another service
			{'container_name':'web'}                                                | has container_name
			{'environment':{'reschedule:on-node-failure':''}}                       | never runs two copies
			{'environment':{'reschedule:on-node-failure-or-split':''}}              | ""
			{'healthcheck':{'disable':true}}                                        | has no health check
			{'healthcheck':{'test':['NONE']}}                                       | has no health check
			{'deploy':{'update_config':{'order':'stop-first'}}}                     | asks for stop-first
			""")
	void findNamesWhatForbidsTwoReplicasAtOnce(String service, String reason) {
		ObjectNode json = json("{'tmpfs':['/cache:size=1m']}")
			.setAll(json(service.replace("FIRST", "'deploy':{'update_config':{'order':'start-first'}}")));
		ImageDetails image = new ImageDetails(
				json("{'Config':{'Volumes':{'/cache':{}},'Healthcheck':{'Test':['CMD','true']}}}"));
		String found = Obstacle.find(new ComposeService("web", json), image, List.of(), false)
			.map(Obstacle::reason)
			.orElse("");
		assertThat(found).endsWith(reason).matches((text) -> text.isEmpty() == reason.isEmpty());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					{'labels':{SITE}}                                | set deploy.update_config.order to start-first if it keeps only files such as uploads
					{'labels':{SITE},'healthcheck':{'disable':true}} | add a health check and set deploy.update_config.order
					{'labels':{SITE,'dockermod.backup':'sqlite'}}    | ""
					{'labels':{SITE},'network_mode':'host'}          | ""
					{}                                               | ""
					""")
	void findTellsASiteWithoutAKnownDatabaseHowToStartFirst(String service, String remedy) {
		ImageDetails image = new ImageDetails(
				json("{'Config':{'Volumes':{'/a':{},'/b':{}},'Healthcheck':{'Test':['CMD','true']}}}"));
		Obstacle found = Obstacle
			.findOfNew(new ComposeService("web", json(service.replace("SITE", "'dockermod.domain':'a.test'"))), image)
			.orElseThrow();
		assertThat(found.reason()).isEqualTo("it writes to /a and /b");
		assertThat(found.remedy()).startsWith(remedy).matches((text) -> text.isEmpty() == remedy.isEmpty());
	}

	@Test
	void updateConfigReadsTheTimesOfGoAndRefusesEndlessOnes() {
		assertThat(UpdateConfig
			.of(json("{'deploy':{'update_config':{'parallelism':2,'delay':'1m1.5s','monitor':'500ms'}}}")))
			.isEqualTo(new UpdateConfig(null, 2, Duration.ofMillis(61_500), Duration.ofMillis(500)));
		assertThatThrownBy(() -> UpdateConfig.of(json("{'deploy':{'update_config':{'delay':'1h0m0s'}}}")))
			.hasMessageContaining("at most 10m");
	}

	private static ObjectNode json(String text) {
		return JsonMapper.shared().readValue(text.replace('\'', '"'), ObjectNode.class);
	}

}
