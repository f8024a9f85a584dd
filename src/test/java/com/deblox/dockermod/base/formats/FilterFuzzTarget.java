package com.deblox.dockermod.base.formats;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.fuzz.FuzzTarget;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The daemon gets each filter that a client has sent, and the one that the node adds. The
 * time of a prune is refused, or lies on the side of now that its text says.
 */
class FilterFuzzTarget extends FuzzTarget {

	private static final Instant NOW = Instant.parse("2026-06-02T12:00:00Z");

	private static final String OWNER = "dockermod.owner=ada";

	@Override
	protected boolean check(byte[] input) {
		String text = text(input);
		return checkFilters(text) || checkTime(text);
	}

	private static boolean checkFilters(String text) {
		EngineRequest request = Requests.request("POST", DockerPath.of("networks", "prune").with("filters", text));
		DockerFilters sent = unlessRefused(() -> DockerFilters.of(request));
		if (sent == null) {
			return false;
		}
		unlessRefused(() -> PruneFilter.of(request, NOW));
		DockerPath path = DockerPath.parse(DockerFilters.of(request).add("label", OWNER).write().path().toString());
		assertThat(path.values("filters")).hasSize(1);
		JsonNode written = JsonMapper.shared().readTree(path.values("filters").getFirst());
		assertThat(written.path("label").path(OWNER).asBoolean(false)).isTrue();
		assertThat(written).allMatch(JsonNode::isObject);
		// JSON can name half of a surrogate pair, which UTF-8 cannot send
		if (!text.matches("(?is).*\\\\ud[89a-f].*")) {
			sent.names()
				.forEach((name) -> assertThat(written.path(name).propertyNames()).containsAll(sent.remove(name)));
		}
		return true;
	}

	private static boolean checkTime(String text) {
		Instant time = unlessRefused(() -> PruneFilter.time(text, NOW));
		if (time != null && text.matches("[0-9]+(\\.[0-9]+)?")) {
			assertThat(BigInteger.valueOf(time.getEpochSecond())).isEqualTo(new BigDecimal(text).toBigInteger());
		}
		else if (time != null && !text.contains("-")) {
			assertThat(time).isBeforeOrEqualTo(NOW);
		}
		return time != null;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("{}", "{\"label\":[\"a=1\",\"b\"],\"label!\":{\"c\":true}}", "{\"until\":[\"1h\"]}", "24h",
				"1h30m1.5s", "3000000h", "1780000000.5", "2026-06-01T10:00:00.5+02:00", "2026-06-01");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("\"label\":", "\"until\":", "[]", "{}", "\"\"", "null", "false", ",", "\\u0000", "\\ud800", "&",
				"%", "+", "0", "9", "999999", ".", "h", "µs", "T", "Z", "-");
	}

}
