package com.deblox.dockermod.base.labels;

import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ReschedulePolicyTests {

	@ParameterizedTest
	@ValueSource(strings = { "%s", "[\"%s\"]", "['%s']", " [ “%s” ] ", "%s=", "[\"%1$s\", \"%1$s\"]", "\uFEFF%s\r\n" })
	void askedInAcceptsTheSpellingsOfPeople(String spelling) {
		for (ReschedulePolicy policy : ReschedulePolicy.values()) {
			for (String words : List.of(policy.value(), policy.value().toUpperCase(Locale.ROOT).replace('-', '_'))) {
				assertThat(ReschedulePolicy.askedIn(spec(spelling.formatted(words)))).isEqualTo(policy);
			}
		}
	}

	@Test
	void askedInReadsTheVariableAsDockerAndComposeSendIt() {
		assertThat(ReschedulePolicy.askedIn(spec("", "reschedule:on-node-failure")))
			.isEqualTo(ReschedulePolicy.EXCLUSIVE);
		assertThat(ReschedulePolicy.askedIn(spec("[]", "A=1", "reschedule:on-node-failure-or-split=")))
			.isEqualTo(ReschedulePolicy.AVAILABLE);
		assertThat(ReschedulePolicy.askedIn(spec("[\"off\"]", "reschedule:off", "A=reschedule:on-node-failure")))
			.isNull();
	}

	@ParameterizedTest
	@CsvSource({ "always, A=1", "on-node-failure-or, A=1", "on-node-failure, reschedule:off",
			"on-node-failure, reschedule:on-node-failure-or-split" })
	void askedInWhenWordsAreWrongOrContradictNamesTheRightOnes(String label, String variable) {
		assertThatThrownBy(() -> ReschedulePolicy.askedIn(spec(label, variable))).hasMessageContainingAll(label,
				"dockermod.failover: on-node-failure-or-split", "or off");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"Env\":null,\"Labels\":null}", "{\"Env\":[1,null,{}],\"Labels\":[]}" })
	void moveToLabelsWhenSpecAsksForNothingChangesNothing(String text) {
		ObjectNode spec = (ObjectNode) JsonMapper.shared().readTree(text);
		ReschedulePolicy.moveToLabels(spec);
		assertThat(spec).hasToString(text);
	}

	@ParameterizedTest
	@CsvSource({ "A=1, EXCLUSIVE", "reschedule:on-node-failure-or-split=, AVAILABLE", "reschedule:off=," })
	void followChangeLetsAVariableReplaceThePolicy(String variable, @Nullable ReschedulePolicy expected) {
		ObjectNode before = spec("on-node-failure");
		ReschedulePolicy.moveToLabels(before);
		before.withObjectProperty("Labels").put(Labels.LINEAGE, "f00d");
		ObjectNode spec = before.deepCopy();
		spec.withArrayProperty("Env").add(variable);
		ReschedulePolicy.followChange(before, before, spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(expected);
		assertThat(spec.path("Labels").has(Labels.LINEAGE)).isEqualTo(expected != null);
	}

	@Test
	void followChangeGivesAPromiseOnlyForNewWords() {
		ObjectNode spec = spec("on-node-failure");
		ReschedulePolicy.followChange(spec("on-node-failure"), spec("on-node-failure"), spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isNull();
		ReschedulePolicy.followChange(spec(""), spec(""), spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(ReschedulePolicy.EXCLUSIVE);
	}

	@Test
	void ofWhenContainerHasOnlyTheWordsIsNull() {
		assertThat(ReschedulePolicy.of(spec("[\"on-node-failure\"]").path("Labels"))).isNull();
	}

	@Test
	void moveToLabelsWhenLabelIsPlainAddsTheOneThatAllVersionsRead() {
		ObjectNode spec = withPlainLabel(spec(""), "on-node-failure");
		ReschedulePolicy.moveToLabels(spec);
		assertThat(spec.path("Labels").path(ReschedulePolicy.LABEL).asString()).isEqualTo("[\"on-node-failure\"]");
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(ReschedulePolicy.EXCLUSIVE);
	}

	@ParameterizedTest
	@CsvSource({ "true, ''", "off, on-node-failure", "on-node-failure-or-split, on-node-failure" })
	void askedInWhenPlainLabelIsWrongOrContradictsRefuses(String plain, String classic) {
		assertThatThrownBy(() -> ReschedulePolicy.askedIn(withPlainLabel(spec(classic), plain)))
			.hasMessageContaining("policy \"" + plain);
	}

	@ParameterizedTest
	@CsvSource({ "on-node-failure, A=1, EXCLUSIVE", "on-node-failure-or-split, A=1, AVAILABLE", "off, A=1,", "'', A=1,",
			"on-node-failure, reschedule:off,", "on-node-failure, reschedule:on-node-failure-or-split, AVAILABLE" })
	void followChangeWhenLabelIsPlainTakesTheChangedForm(String label, String variable,
			@Nullable ReschedulePolicy expected) {
		ObjectNode before = withPlainLabel(spec(""), "on-node-failure");
		ReschedulePolicy.moveToLabels(before);
		ObjectNode spec = withPlainLabel(before.deepCopy(), label);
		spec.withArrayProperty("Env").add(variable);
		ReschedulePolicy.followChange(before, before, spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(expected);
		assertThat(ReschedulePolicy.askedIn(spec)).isEqualTo(expected);
	}

	@Test
	void followChangeWhenOnlyTheImageHasThePlainLabelKeepsThePolicy() {
		ObjectNode spec = spec("on-node-failure");
		ReschedulePolicy.moveToLabels(spec);
		ReschedulePolicy.followChange(withPlainLabel(spec.deepCopy(), "off"), spec.deepCopy(), spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(ReschedulePolicy.EXCLUSIVE);
	}

	private static ObjectNode withPlainLabel(ObjectNode spec, String policy) {
		spec.withObjectProperty("Labels").put("dockermod.failover", policy);
		return spec;
	}

	private static ObjectNode spec(String label, String... variables) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		spec.putObject("Labels").put("com.docker.swarm.reschedule-policies", label);
		List.of(variables).forEach(spec.putArray("Env")::add);
		return spec;
	}

}
