package com.deblox.dockermod.base.formats;

import java.time.Instant;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class PruneFilterTests {

	private static final Instant NOW = Instant.parse("2026-06-02T12:00:00Z");

	@ParameterizedTest
	@CsvSource({ "24h, 2026-06-01T12:00:00Z", "1h30m, 2026-06-02T10:30:00Z", "1.5s, 2026-06-02T11:59:58.500Z",
			"1780000000, 2026-05-28T20:26:40Z", "2026-06-01T10:00:00Z, 2026-06-01T10:00:00Z",
			"2026-06-01T10:00:00.5+02:00, 2026-06-01T08:00:00.500Z", "2026-06-01T10:00Z, 2026-06-01T10:00:00Z" })
	void timeHasTheFormsOfDocker(String text, Instant time) {
		assertThat(PruneFilter.time(text, NOW)).isEqualTo(time);
	}

	@ParameterizedTest
	@CsvSource({ "'{\"until\":[\"yesterday\"]}', failed to parse value as time or duration: \"yesterday\"",
			"'{\"name\":[\"x\"]}', invalid filter 'name'" })
	void ofWhenAFilterIsInvalidRefuses(String filters, String message) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> filter(filters)).withMessage(message);
	}

	@ParameterizedTest
	@CsvSource({ "{}, true", "'{\"label\":[\"a\"]}', true", "'{\"label\":[\"a=1\",\"b\"]}', false",
			"'{\"label\":{\"a=2\":true}}', false", "'{\"label!\":[\"a=1\"]}', false", "'{\"label!\":[\"b\"]}', true",
			"'{\"until\":[\"1h\"]}', true", "'{\"until\":[\"100h\"]}', false" })
	void acceptsWhatADaemonAccepts(String filters, boolean accepted) {
		assertThat(filter(filters).accepts(JsonMapper.shared().readTree("{\"a\":\"1\"}"),
				Instant.parse("2026-06-01T12:00:00Z")))
			.isEqualTo(accepted);
	}

	@Test
	void ofWhenThereAreNoFiltersAcceptsAll() {
		assertThat(PruneFilter.of(Requests.post("networks", "prune"), NOW)
			.accepts(JsonMapper.shared().readTree("{}"), Instant.MAX)).isTrue();
	}

	private static PruneFilter filter(String filters) {
		return PruneFilter.of(Requests.request("POST", DockerPath.of("networks", "prune").with("filters", filters)),
				NOW);
	}

}
