package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.records.MountFacts;
import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/** Tests what {@link VanishedData} forgets after a deploy. */
class VanishedDataTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			db:/data      | true  | true
			db:/cache     | true  | true
			db:/logs      | true  | false
			db:/logs      | false | false
			removed:/data | false | true
			removed:/data | true  | false
			""")
	void deployForgetsOnlyWhatItsFilesOrItsClientGiveUp(String place, boolean hasVanished, boolean isForgotten) {
		ProjectId shop = new ProjectId("shop", "", "a");
		Findings findings = new Findings();
		findings.reportEmptied(new Findings.Emptied("db", "/data"), "It would start empty.");
		ComposeModel model = new ComposeModel("shop", "/srv/shop", (ObjectNode) JsonMapper.shared()
			.readTree("{\"services\": {\"db\": {\"labels\": {\"dockermod.backup.leave\": \"/cache\"}}}}"));
		MountMemory memory = mock();
		new VanishedData(memory).checkResult(new FeatureCheck.Planned(shop, Caller.NODE, model, Map.of(),
				(service) -> true, (image) -> mock(), false, findings, false), List::of, (line) -> {
				});
		ArgumentCaptor<Predicate<MountFacts>> forgotten = ArgumentCaptor.captor();
		then(memory).should().forget(eq(shop.projectName()), forgotten.capture());
		assertThat(forgotten.getValue()
			.test(new MountFacts("data", List.of(place), false, true, "", "", "", List.of(), hasVanished)))
			.isEqualTo(isForgotten);
	}

}
