package com.deblox.dockermod.features.deploys.checks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** A project that follows a branch gets only the files that somebody has chosen. */
class BranchFilesTests {

	private final Findings findings = new Findings();

	private static List<String> words(String text) {
		return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
	}

	/** A name after {@code host:} comes from the folder of the host. */
	private static Map<String, String> files(String names) {
		List<String> all = words(names.replace("host:", ""));
		Map<String, String> files = new HashMap<>();
		all.forEach((name) -> files.put(name, ""));
		files.put(DeployOptions.FILE, JsonMapper.shared()
			.writeValueAsString(Map.of("composeFiles", all.stream().filter((name) -> name.endsWith("ml")).toList(),
					"envFiles", all.stream().filter((name) -> name.matches(".+\\.env")).toList(), "ofHost",
					all.stream().filter((name) -> names.contains("host:" + name)).toList())));
		return files;
	}

	private BranchFiles check(String named, String deployed) {
		List<String> all = words(named);
		return new BranchFiles(new FollowedBranches.Branch("main", "git", "", false,
				all.stream().filter((name) -> name.endsWith("ml")).toList(),
				all.stream().filter((name) -> name.endsWith("env")).toList(), "", "dockermod git connect URL -p shop"),
				files(deployed), this.findings);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			'',                                 compose.yaml,                                   false
			'',                                 compose.yaml compose.override.yaml,             true
			'',                                 docker-compose.yml docker-compose.override.yml, true
			'',                                 compose.yaml host:compose.override.yaml,        false
			compose.yaml compose.override.yaml, compose.yaml compose.override.yaml,             false
			""")
	void pushObjectsToAnOverrideFileThatNobodyHasNamed(String named, String pushed, boolean objects) {
		check(named, pushed).reportPush();
		assertThat(this.findings.objections()).hasSize(objects ? 1 : 0)
			.allSatisfy((text) -> assertThat(text).contains(
					"'dockermod git connect URL -p shop -f " + words(pushed).getFirst() + "'",
					"-f " + words(pushed).getLast()));
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			compose.yaml,           compose.yaml,           compose.yaml,                       false
			compose.yaml,           compose.yaml,           compose.yaml compose.override.yaml, true
			'',                     compose.yaml,           compose.yaml compose.override.yaml, true
			'',                     ,                       compose.yaml compose.override.yaml, true
			'',                     ,                       compose.yaml,                       false
			compose.yaml prod.yaml, compose.yaml prod.yaml, compose.yaml,                       true
			./a/b.yaml a/p.env,     ,                       b.yaml p.env,                       false
			'',                     compose.yaml,           compose.yaml .env,                  true
			'',                     compose.yaml .env,      compose.yaml .env,                  false
			'',                     compose.yaml,           compose.yaml host:.env,             false
			p.env,                  compose.yaml p.env,     compose.yaml,                       true
			p.env,                  compose.yaml p.env,     compose.yaml p.env,                 false
			""")
	void deployByHandObjectsToOtherFilesThanThePushesHave(String named, @Nullable String last, String deployed,
			boolean objects) {
		check(named, deployed).reportByHand((last != null) ? files(last) : null);
		assertThat(this.findings.objections()).hasSize(objects ? 1 : 0);
	}

}
