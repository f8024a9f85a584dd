package com.deblox.dockermod.base.archive;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BackupManifestTests {

	@Test
	void unknownFieldsSurviveTheJoinOfTwoParts() {
		BackupManifest manifest = read("{'later': 1, 'volumes': [{'Name': 'a', 'later': 2}]}");
		manifest.addPart(read("{'volumes': [{'Name': 'b', 'later': 3}], 'dumps': [{'later': 4}]}"));
		manifest.finish(read("{'mounts': [{'copy': 'volumes/c', 'later': 5}]}"));
		manifest.dropCopy(manifest.mounts().getFirst(), "gone");
		assertThat(manifest.json().findValuesAsString("later")).containsExactly("1", "2", "3", "4", "5");
		assertThat(manifest.volumes()).map(SavedVolume::name).containsExactly("a", "b");
		assertThat(manifest.forFormerData().json().path("mounts")).hasToString("[{\"later\":5,\"reason\":\"gone\"}]");
	}

	@Test
	void finishWhenThePartHasALowerFormatWritesTheLatest() {
		BackupManifest manifest = read("{'format': 1, 'volumes': [], 'dumps': [{}]}");
		manifest.finish(BackupManifest.empty());
		manifest.checkFormat();
		assertThat(manifest.json().path("format").asInt()).isEqualTo(5);
	}

	@ParameterizedTest
	@ValueSource(strings = { "[]", "{'format': 1}", "{'volumes': []}", "{'format': 6, 'volumes': []}" })
	void unknownFormatIsRefused(String json) {
		assertThatThrownBy(read(json)::checkFormat).hasMessageContaining("does not have the format 1 to 5");
	}

	@Test
	void containerWhenAFieldIsMissingIsRefusedWithoutAQuote() {
		assertThatThrownBy(read("{'containers': [{'name': 'password', 'running': true}]}")::containers)
			.hasMessageContaining("in an unknown form")
			.hasMessageNotContaining("password")
			.hasNoCause();
	}

	private static BackupManifest read(String json) {
		return BackupManifest.of(JsonMapper.shared().readTree(json.replace('\'', '"')));
	}

}
