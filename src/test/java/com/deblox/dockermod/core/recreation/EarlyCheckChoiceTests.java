package com.deblox.dockermod.core.recreation;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A first start keeps the times of compose. The old replica has the volume rows at /data.
 */
class EarlyCheckChoiceTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			{}                                                               | {}           | false | none      | true
			{}                                                               | {}           | true  | none      | false
			{}                                                               | {}           | true  | healthy   | true
			{}                                                               | {'/data':{}} | false | none      | false
			{'VolumesFrom':['db']}                                           | {}           | false | none      | false
			{'Binds':['rows:/data:ro']}                                      | {'/data':{}} | false | none      | true
			{'Binds':['rows:/data:rw']}                                      | {}           | false | none      | false
			{'Binds':['rows:/data:rw']}                                      | {'/data':{}} | true  | healthy   | true
			{'Binds':['rows:/data:rw']}                                      | {}           | false | unhealthy | false
			{'Binds':['other:/data:rw']}                                     | {}           | false | healthy   | false
			{'Mounts':[{'Type':'volume','Source':'rows','Target':'/data/'}]} | {'/data':{}} | true  | healthy   | true
			{'Mounts':[{'Type':'volume','Target':'/more'}]}                  | {}           | false | healthy   | false
			{'Tmpfs':{'/data':''}}                                           | {'/data':{}} | false | healthy   | false
			{'Tmpfs':{'/tmp':''}}                                            | {}           | false | healthy   | true
			""")
	void applyToSparesAFirstStart(String settings, String volumes, boolean isAwaited, String old, boolean isEarly) {
		assertThat(!label(settings, "{'Volumes':" + volumes + "}", isAwaited, old).isEmpty()).isEqualTo(isEarly);
	}

	@Test
	void applyToWhenTheUsualCheckComesTooLateForADeployAsksAllTheSame() {
		assertThat(label("{}", "{'Healthcheck':{'Interval':3600000000000}}", true, "none")).isEqualTo("{}");
	}

	@Test
	void applyToTellsTheHostWhatACheckCosts() {
		assertThat(label("{}", "{}", false, "healthy")).isEqualTo("{\"CheckTime\":2000000000}");
	}

	private static String label(String settings, String image, boolean isAwaited, String health) {
		ObjectNode spec = json("{'Labels':{'" + Labels.NUMBER + "':'1'},'HostConfig':" + settings + "}");
		ContainerDetails old = new ContainerDetails(json("""
				{'Mounts':[{'Type':'volume','Name':'rows','Destination':'/data'}],
				'State':{'Running':true,'StartedAt':'2026-01-01T00:00:00Z','Health':{'Status':'%s',
				'Log':[{'Start':'2026-01-01T00:01:00Z','End':'2026-01-01T00:01:02Z','ExitCode':0}]}}}"""
			.formatted(health)));
		new EarlyCheckChoice(new ImageDetails(json("{'Config':" + image + "}")), isAwaited).applyTo(spec,
				health.equals("none") ? null : old);
		return new CreateRequest(spec).label(Labels.EARLY_CHECKS);
	}

	private static ObjectNode json(String text) {
		return JsonMapper.shared().readValue(text.replace('\'', '"'), ObjectNode.class);
	}

}
