package com.deblox.dockermod.core.networks;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class ChosenAddressesTests {

	private static final NodeName NODE = new NodeName("a");

	private static final String CHOSEN = "a".repeat(64);

	private static final String FIXED = "b".repeat(64);

	/** Existing containers store this form. */
	private static final String MARKED = """
			{"NetworkSettings": {"Networks": {
			"one": {"IPAMConfig": {"IPv4Address": "10.9.0.14"}, "DriverOpts": {"dockermod.address": "chosen"}},
			"two": {"IPAMConfig": {"IPv4Address": "10.8.0.14", "IPv6Address": "fd00::7"},
			  "DriverOpts": {"dockermod.address": "chosen", "own": "1"}},
			"plain": {"IPAMConfig": {"IPv4Address": "172.20.0.9"}, "DriverOpts": null}}}}""";

	private static final EngineRequest LIST = EngineRequest.of("GET", DockerPath.of("containers", "json"),
			RequestContext.ofNode(), Deadline.untilCallerLeaves());

	private final List<String> inspected = new ArrayList<>();

	private final ChosenAddresses chosen = new ChosenAddresses((request) -> {
		String id = request.path().containerReference();
		this.inspected.add(id);
		return id.equals("hangs") ? EngineResponse.error(NODE, 500, "no answer")
				: EngineResponse.json(NODE, json(id.equals(CHOSEN) ? MARKED : MARKED.replace("dockermod.", "")));
	});

	@Test
	void hideLeavesWhatTheUserHasWritten() {
		assertThat(body(ChosenAddresses.hide(EngineResponse.json(NODE, json(MARKED))))).isEqualTo(json("""
				{"NetworkSettings": {"Networks": {"one": {"IPAMConfig": null, "DriverOpts": null},
				"two": {"IPAMConfig": {"IPv6Address": "fd00::7"}, "DriverOpts": {"own": "1"}},
				"plain": {"IPAMConfig": {"IPv4Address": "172.20.0.9"}, "DriverOpts": null}}}}"""));
	}

	@Test
	void hideInListInspectsEachContainerOnceAndTakesNoLabelForAnId() {
		String row = """
				{"Id":"%s","Labels":{"Id":"%s","a":"b"},"NetworkSettings":{"Networks":{"one":{"IPAMConfig":%s},
				"two":{"IPAMConfig":{%s"IPv6Address":"fd00::7"}},"plain":{"IPAMConfig":{"IPv4Address":"172.20.0.9"}}}}}""";
		String one = "{\"IPv4Address\":\"10.9.0.14\"}";
		String two = "\"IPv4Address\":\"10.8.0.14\",";
		String fixed = row.formatted(FIXED, CHOSEN, one, two);
		EngineResponse list = EngineResponse.json(NODE, many(row.formatted(CHOSEN, FIXED, one, two) + "," + fixed));
		assertThat(body(this.chosen.hideInList(list, LIST)))
			.isEqualTo(many(row.formatted(CHOSEN, FIXED, "null", "") + "," + fixed));
		assertThat(this.inspected).containsExactly(CHOSEN, FIXED);
	}

	@Test
	void isChosenWhenTheDaemonDoesNotTellIsTrueAndAsksAgain() {
		assertThat(List.of(1, 2)).allMatch((time) -> this.chosen.isChosen("hangs", "10.9.0.14"));
		assertThat(this.inspected).hasSize(2);
	}

	@Test
	void withoutMarksLeavesTheAddressAsAFixedOne() {
		EngineRequest request = LIST.withBody(JsonMapper.shared().writeValueAsBytes(json(MARKED)));
		assertThat(ChosenAddresses.withoutMarks(request).body()).asString()
			.contains("10.9.0.14", "\"own\"")
			.doesNotContain("dockermod.address");
	}

	private static JsonNode many(String rows) {
		return json(IntStream.range(0, 3).mapToObj((i) -> rows).collect(Collectors.joining(",", "[", "]")));
	}

	private static JsonNode body(EngineResponse response) {
		return JsonMapper.shared().readTree(response.takeBody());
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text);
	}

}
