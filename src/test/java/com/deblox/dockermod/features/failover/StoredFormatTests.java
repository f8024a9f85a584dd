package com.deblox.dockermod.features.failover;

import java.util.Objects;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * That {@link FailoverLabel}, {@link CopyRecord} and {@link Leftover} read format 1,
 * which containers and disks keep for years. Never change these samples.
 */
class StoredFormatTests {

	private static final String LABEL = """
			{"lineage":"f00d","generation":2,"policy":"on-node-failure","witnesses":["a","b","c"],"engine":"e1",
			"request":"r1","previous":"beef","minority":false,
			"relocation":{"from":"a","to":"b","time":5,"reason":"a was lost","planned":false}}""";

	private static final String COPY = """
			{"node":"b","mark":%s,"born":5,"changed":6,"state":"RUNNING","id":"c0ffee",
			"summary":{"name":"web","image":"alpine","imageId":"sha256:1","labels":{"dockermod.owner":"ann"},
			"bridges":["back"],"spansHosts":true},
			"relocations":[{"from":"a","to":"b","time":5,"reason":"a was lost","planned":false}],
			"blueprint":"eJxVy70KwjAUhuF7+eaCULRDQHDpJLiLdDgmRw3NH0naCiH3bjo6P+9bkAJLiILRrRAPXMf7ObGMnDHVDkq/OeW0C5\
			mgHV/Sh/rTIHpMHYKh/PLRQsBot3wPZNVwRAfHefNx3r+CG1luxZPkjNqu1ZvF8p8pytSs/gA6Di87",
			"files":"eJyrVkosSs7ILEstVrKqVtLPTq1UslJKcXerVKqtBQCLsglo"}""".formatted(LABEL);

	@ParameterizedTest
	@ValueSource(strings = { "{", "{\"later\":[1]," })
	void copyKeepsEachFieldOfTheFirstFormatAlsoBesideLaterOnes(String opening) {
		CopyRecord copy = JsonMapper.shared()
			.readValue(COPY.replaceAll("\\{(?!\"dockermod)", opening), CopyRecord.class);
		assertContains(JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(copy)),
				JsonMapper.shared().readTree(COPY));
		assertThat(copy.key()).isEqualTo("f00d/b");
		assertThat(copy.runs()).isTrue();
		assertThat(copy.label().needsLease()).isTrue();
		assertThat(copy.summary().owner()).isEqualTo("ann");
	}

	@ParameterizedTest
	@ValueSource(strings = { """
			{"kind":"CONTAINER","id":"c0ffee","name":"shop-web-1","node":"c","owner":"ann","changed":6}""", """
			{"kind":"NETWORK","id":"c0ffee","name":"shop_default","node":"c","owner":null,"changed":6}""" })
	void leftoverKeepsEachFieldOfTheFirstFormatAlsoBesideLaterOnes(String sample) {
		Leftover leftover = JsonMapper.shared().readValue(sample, Leftover.class);
		assertContains(JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(leftover)),
				JsonMapper.shared().readTree(sample));
		assertThat(leftover.key()).isEqualTo("c0ffee/c");
		assertThat(JsonMapper.shared().readValue(sample.replace("{", "{\"later\":[1],"), Leftover.class))
			.isEqualTo(leftover);
	}

	/** This version may write further fields. */
	private static void assertContains(JsonNode written, JsonNode sample) {
		if (sample.isObject()) {
			sample.properties().forEach((field) -> assertContains(written.path(field.getKey()), field.getValue()));
		}
		else {
			assertThat(written).isEqualTo(sample);
		}
	}

	@Test
	void packedPartsOfTheFirstFormatAreReadable() {
		CopyRecord copy = JsonMapper.shared().readValue(COPY, CopyRecord.class);
		PortableSpec portable = PortableSpec.of(copy);
		assertThat(portable.spec()).hasToString("{\"Env\":[\"KEY=secret\"]}");
		assertThat(portable.digests()).containsExactly("alpine@sha256:2");
		assertThat(portable.platform()).isEqualTo("linux/amd64");
		assertThat(portable.networks()).map(NetworkDetails::new).map(NetworkDetails::name).containsExactly("back");
		assertThat(portable.volumes()).map(VolumeDetails::new).map(VolumeDetails::name).containsExactly("data");
		assertThat(RecordCompression.unpack(copy.files(), InitialFiles.class).archives().get("/key")).asString()
			.isEqualTo("tar");
	}

	@Test
	void secretsAreNeitherInTextsNorInAnEndedCopy() {
		CopyRecord copy = JsonMapper.shared().readValue(COPY, CopyRecord.class);
		assertThat(copy + " " + PortableSpec.of(copy)).doesNotContain("secret", copy.blueprint(), copy.files());
		assertThat(JsonMapper.shared().writeValueAsString(copy.with(CopyRecord.State.ENDED)))
			.doesNotContain(copy.blueprint(), copy.files());
	}

	@Test
	void labelOfReadsTheFirstFormatAndItsOwnLabels() {
		FailoverLabel label = Objects.requireNonNull(FailoverLabel.of(labels(LABEL)));
		assertThat(label.generation()).isEqualTo(2);
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		label.write(spec);
		assertThat(FailoverLabel.of(spec.path("Labels"))).isEqualTo(label);
	}

	@Test
	void labelOfWhenLabelsComeFromACommittedImageIsNull() {
		assertThat(FailoverLabel.of(labels(LABEL).put("dockermod.request", "r2"))).isNull();
		assertThat(FailoverLabel.of(labels(LABEL).put("dockermod.restart.id", "beef"))).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{}", "null", "[]", "7", "{\"lineage\":", "{\"policy\":\"always\"}" })
	void labelOfWhenLabelIsGarbageIsNull(String label) {
		assertThat(FailoverLabel.of(labels(label))).isNull();
	}

	private static ObjectNode labels(String label) {
		return JsonNodeFactory.instance.objectNode()
			.put("dockermod.restart", label)
			.put("dockermod.restart.id", "f00d")
			.put("dockermod.request", "r1");
	}

}
