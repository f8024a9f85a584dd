package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import com.deblox.dockermod.base.formats.ModelDigest;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.FolderChange;
import com.deblox.dockermod.features.projectfiles.FolderUse;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy replaces no data, and no text that only the host has.
 */
class FolderChecksTests {

	private static final FolderUse USE = new FolderUse("/srv", List.of("/srv/acme.json", "/srv/conf"),
			List.of("/srv/acme.json"), List.of("acme.json", "conf/a", "conf/site.pem"));

	@ParameterizedTest
	@CsvSource({ "acme.json, new, stored, true, false", "acme.json, stored, written, false, false",
			"acme.json, new, written, true, true", "conf/a, new, stored, true, false",
			"conf/a, stored, edited, true, true" })
	void fileOnTheHostIsReplacedWithoutAnObjectionOnlyIfTheClusterHasPutItThere(String name, String sent, String onHost,
			boolean isReplaced, boolean isObjected) {
		FolderChange files = new FolderChange(Origin.OTHER_FOLDER, ProjectTree.of(Map.of(name, sent)),
				ProjectTree.of(Map.of(name, "stored")), Map.of(name, onHost), USE, (file) -> false);
		assertThat(files.replacedTexts().containsKey(name)).isEqualTo(isReplaced);
		assertThat(objections(files)).hasSize(isObjected ? 1 : 0);
	}

	@Test
	void rollbackLeavesAFileThatOnlyTheHostHasChanged() {
		Map<String, String> old = Map.of("conf/site.pem", "old");
		FolderChange files = new FolderChange(Origin.HISTORY, ProjectTree.of(old), ProjectTree.of(old),
				Map.of("conf/site.pem", "renewed"), USE, (file) -> false);
		assertThat(files.replacedTexts()).isEmpty();
		assertThat(objections(files)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "/app/conf, /srv/conf, 0", "/app, /app, 0", "secret, '', 1" })
	void compareObjectsToAValueThatTheFolderDoesNotExplain(String ofClient, String ofNode, int objections) {
		Function<String, Map<String, String>> read = (value) -> ModelDigest.settings(JsonMapper.shared()
			.valueToTree(Map.of("services", Map.of("web", Map.of("environment", Map.of("A", value))))));
		ObjectNode request = JsonNodeFactory.instance.objectNode();
		read.apply(ofClient)
			.forEach((name, text) -> request.withObjectProperty("model").put(name, ModelDigest.of(text, "/app")));
		Findings findings = new Findings();
		FolderChecks.compare(read.apply(ofNode), request.path("model"), "/srv", findings);
		assertThat(findings.objections()).hasSize(objections).allMatch((text) -> text.contains(" web.environment "));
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

	private Set<String> objections(FolderChange files) {
		Findings findings = new Findings();
		files.reportTexts("node1", findings);
		return findings.objections();
	}

}
