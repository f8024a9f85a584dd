package com.deblox.dockermod.features.deploys.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class HostSettingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# the host has        | its text       | the options of the last deploy | objection
			.env                  | A=1            |                                | []
			.env                  | A=1            | {"ownFolder": true}            | []
			.env                  | A=1            | {"ofHost": [".env"]}           | []
			.env                  | A=1            | {}                             | would still count
			.env                  | COMPOSE_FILE=x |                                | --file
			compose.override.yaml | {}             |                                | has run without it
			""")
	void settingOfTheHostCountsSilentlyOnlyIfItDidBefore(String name, String text, @Nullable String options,
			String objection) {
		ProjectLayout layout = new ProjectLayout("/srv", List.of("compose.yaml"), List.of());
		HostSettings settings = new HostSettings("/srv",
				(names) -> names.contains(name) ? Map.of(name, text) : Map.of(), new Findings());
		List<String> added = settings.addTo(new HashMap<>(), new ArrayList<>(layout.composeFiles()), true, true);
		settings.checkNew(added, (options == null) ? null : new StoredProject(new ProjectId("shop", "", "a"), layout,
				Map.of(name, text, DeployOptions.FILE, options), 0, "", null, null, null), layout);
		assertThat(added).containsExactly(name);
		assertThat(settings.findings().objections().toString()).contains(objection);
		assertThat(settings.addTo(new HashMap<>(), new ArrayList<>(), false, false)).isEmpty();
	}

	@Test
	void emptyValueCountsAsLost() {
		EnvReferences references = new EnvReferences(Map.of("compose.yaml",
				"services: {a: {command: '$A $B $C $D $E $F'}}", ".env", "A=\r\nB=''\nC=1\nD=1\nE=", DeployOptions.FILE,
				"{\"variables\": {\"D\": \"\", \"E\": \"1\"}}"));
		assertThat(references.emptyVariables(ProjectLayout.of("/srv"))).containsExactly("A", "B", "D", "F");
	}

}
