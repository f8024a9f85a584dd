package com.deblox.dockermod.core.recreation;

import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Which times a host adds to a health check. */
class EarlyCheckFilterTests {

	private static final String MARKED = "{'Image':'web','Labels':{'dockermod.early-checks':'{}'},'Healthcheck':%s}";

	private final FakeEngine engine = new FakeEngine("node1");

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			{TEST}                    | null                      | 1.44 | {TEST,'StartPeriod':30s,FAST}
			null                      | {TEST,'Interval':10s}     | 1.52 | {'StartPeriod':10s,FAST}
			{'Interval':5s}           | {TEST,'Interval':10s}     | 1.52 | {'Interval':5s,'StartPeriod':5s,FAST}
			{TEST,'StartPeriod':10s}  | null                      | 1.52 | {TEST,'StartPeriod':10s,FAST}
			{TEST}                    | {'StartPeriod':60s}       | 1.45 | {TEST,FAST}
			{TEST,'StartPeriod':10s}  | null                      | 1.45 |
			{TEST,'StartPeriod':1s}   | null                      | 1.52 |
			{TEST,'StartInterval':9s} | null                      | 1.52 |
			null                      | {TEST,'StartInterval':9s} | 1.52 |
			{TEST,'Interval':1s}      | null                      | 1.52 |
			{'Test':['NONE']}         | {TEST}                    | 1.52 |
			null                      | null                      | 1.52 |
			{TEST}                    | null                      | 1.43 |
			""")
	void createAddsOnlyTimesThatTakeNothingFromTheUser(String own, String ofImage, String api, @Nullable String sent) {
		assertThat(create(json(MARKED.replace("%s", own)), ofImage, api).path("Healthcheck"))
			.isEqualTo(json(Objects.requireNonNullElse(sent, own)));
	}

	@ParameterizedTest
	@CsvSource({ "0, 50, 500", "0, 900, 3600", "0, 9000, 5000", "120, 50, 1000", "300, 50, 0", "60, 900, 0" })
	void createAsksLessOftenForALongStartOrACostlyCheck(int periodSeconds, long costMillis, long intervalMillis) {
		JsonNode spec = json(
				MARKED.replace("%s", (periodSeconds > 0) ? "{'StartPeriod':" + periodSeconds + "s}" : "null"));
		spec.withObjectProperty("Labels").put(Labels.EARLY_CHECKS, "{\"CheckTime\":" + costMillis * 1_000_000 + "}");
		assertThat(create(spec, "{TEST}", "1.52").at("/Healthcheck/StartInterval").asLong(0))
			.isEqualTo(intervalMillis * 1_000_000);
	}

	@Test
	void createWhenNoDeployAsksChangesNothing() {
		JsonNode spec = json("{'Image':'web','Healthcheck':{TEST}}");
		assertThat(create(spec, "null", "1.52")).isEqualTo(spec);
		assertThat(this.engine.asked).hasSize(1);
	}

	@Test
	void createWhenSpecHasTheTimesOfAnEarlierContainerFollowsTheNewImage() {
		JsonNode first = create(json(MARKED.replace("%s", "null")), "{TEST}", "1.52");
		assertThat(create(first, "{TEST,'StartPeriod':60s}", "1.52").path("Healthcheck")).isEqualTo(json("{FAST}"));
	}

	@Test
	void copyOnAnOlderDaemonDiffersOnlyIfItLacksATimeOfTheUser() {
		JsonNode spec = json(MARKED.replace("%s", "{TEST,'StartPeriod':60s}"));
		SpecDiff diff = new SpecDiff(inspected(create(spec, "null", "1.52")), spec);
		JsonNode copy = create(spec, "null", "1.43");
		assertThat(diff.find(inspected(copy))).isEmpty();
		copy.withObjectProperty("Healthcheck").remove("StartPeriod");
		assertThat(diff.find(inspected(copy))).isEqualTo("Healthcheck StartPeriod");
	}

	private static ContainerDetails inspected(JsonNode config) {
		return new ContainerDetails(JsonNodeFactory.instance.objectNode().set("Config", config));
	}

	private JsonNode create(JsonNode spec, String ofImage, String api) {
		this.engine.answers(200,
				json("{'ApiVersion':'" + api + "','Config':{'Healthcheck':" + ofImage + "}}").toString());
		new EarlyCheckFilter()
			.execute(Requests.post("containers", "create").withBody(Requests.bytes(spec.toString())), this.engine)
			.close();
		return DockerFormat.readLeniently(this.engine.asked.getLast().body());
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared()
			.readTree(text.replace("TEST", "'Test':['CMD','true']")
				.replace("FAST", "'StartInterval':500000000")
				.replaceAll("(?<=\\d)s", "000000000")
				.replace('\'', '"'));
	}

}
