package com.deblox.dockermod.features.backups.databases;

import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class UnsavedKeysCheckTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{}            | ["redis-server", "--appendonly", "yes"] | /other | 1
			{}            | ["redis-server", "--appendonly", "yes"] | /data  | 0
			{"/data": {}} | ["redis-server", "--appendonly", "yes"] | /other | 0
			{}            | ["redis-server", "--appendonly", "no"]  | /other | 0
			{}            | ["redis-server"]                        | /other | 0
			""")
	void checkPlanObjectsOnlyToKeysThatShallLastAndHaveNoMount(String declared, String command, String mount,
			int objections) {
		ImageDetails image = new ImageDetails(JsonMapper.shared()
			.readTree(
					"""
							{"RootFS": {"Layers": ["1"]}, "Config": {"Cmd": ["redis-server"], "WorkingDir": "/data", "Volumes": %s}}"""
						.formatted(declared)));
		ObjectNode model = JsonMapper.shared()
			.readValue(
					"""
							{"services": {"queue": {"command": %s, "volumes": [{"type": "volume", "source": "v", "target": "%s"}]}}}"""
						.formatted(command, mount),
					ObjectNode.class);
		Findings findings = new Findings();
		new UnsavedKeysCheck().checkPlan(
				new FeatureCheck.Planned(new ProjectId("p", "", "a"), Caller.NODE, new ComposeModel("p", "/srv", model),
						Map.of(), (name) -> true, (name) -> image, false, findings, false));
		assertThat(findings.objections()).hasSize(objections)
			.allMatch((text) -> text.contains("mount a volume at /data"));
	}

}
