package com.deblox.dockermod.features.deploys;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy replaces no data, and no text that only the host has.
 */
class SentFilesTests {

	private final ComposeModel model = new ComposeModel("shop", "/srv", JsonMapper.shared().readValue("""
			{"services": {"web": {"volumes": [{"type": "bind", "source": "/srv/acme.json"},
			                                  {"type": "bind", "source": "/srv/conf", "read_only": true}]}}}
			""", ObjectNode.class));

	@ParameterizedTest
	@CsvSource({ "acme.json, new, stored, true, false", "acme.json, stored, written, false, false",
			"acme.json, new, written, true, true", "conf/a, new, stored, true, false",
			"conf/a, stored, edited, true, true" })
	void fileOnTheHostIsReplacedWithoutAnObjectionOnlyIfTheClusterHasPutItThere(String name, String sent, String onHost,
			boolean isReplaced, boolean isObjected) {
		SentFiles files = new SentFiles(Map.of(name, sent), Map.of(name, onHost), Map.of(name, "stored"), false,
				new ComposeWarnings());
		assertThat(files.replaced(this.model).containsKey(name)).isEqualTo(isReplaced);
		assertThat(objections(files)).hasSize(isObjected ? 1 : 0);
	}

	@Test
	void fileThatWouldStayInAMountedFolderIsAnObjection() {
		Map<String, String> old = Map.of("conf/old", "x", "notes", "x", "acme.json", "x");
		assertThat(objections(new SentFiles(Map.of(), old, old, false, new ComposeWarnings()))).singleElement()
			.asString()
			.contains("/srv/conf/old");
	}

	@ParameterizedTest
	@CsvSource({ "same, 436, 501", "same, 384, 1001", "other, 420, 1001" })
	void keepModesIgnoresOnlyTheOwnerAndTheUmaskOfAnUnchangedFile(String text, long mode, long user) {
		String options = "{\"modes\": {\"a\": {\"mode\": %d, \"user\": %d}}}";
		assertThat(DeployOptions.of(Map.of(DeployOptions.FILE, options.formatted(mode, 1001)))
			.keepModes(Map.of("a", text), Map.of("a", "same", DeployOptions.FILE, options.formatted(420, 501)))
			.modeOf("a", text)
			.user()).isEqualTo(user);
	}

	private Set<String> objections(SentFiles files) {
		ComposeWarnings findings = new ComposeWarnings();
		files.check(new ProjectId("shop", "", "node1"), this.model, findings);
		return findings.objections();
	}

}
