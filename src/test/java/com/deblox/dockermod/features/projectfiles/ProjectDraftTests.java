package com.deblox.dockermod.features.projectfiles;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The files that clients send.
 */
class ProjectDraftTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			services: {}                          | not JSON
			[]                                    | has no file
			{"file": {}}                          | "file" is unknown
			{"files": {"a": 1}}                   | a is no text
			{"files": {"../a": ""}}               | inside the folder
			{"files": {"/etc/a": ""}}             | inside the folder
			{"files": {"a": "", "a/b": ""}}       | a file and of a folder
			{"files": {"a": ""}, "onHost": "yes"} | true or false
			""")
	void readWhenBodyIsWrongNamesTheCause(String body, String cause) {
		assertThatThrownBy(() -> ProjectDraft.read(body.getBytes(StandardCharsets.UTF_8))).hasMessageContaining(cause);
	}

	@Test
	void checkAgainstRefusesOnlyTextsThatTheCallerHasNotSeen() {
		ProjectDraft draft = new ProjectDraft(Map.of("a", "new"),
				ProjectDraft.versionsOf(Map.of("a", "old", "dropped", "x")), false, false, Acceptance.NONE);
		draft.checkAgainst(Map.of("a", "old", "dropped", "x"));
		draft.checkAgainst(Map.of("a", "new"));
		assertThatThrownBy(() -> draft.checkAgainst(Map.of("a", "other")))
			.hasMessageContaining("Somebody has changed a");
		assertThatThrownBy(() -> draft.checkAgainst(Map.of("b", ""))).hasMessageContaining("already has a file b");
	}

}
