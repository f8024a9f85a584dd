package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.fuzz.FuzzTarget;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The placement rules and the failover policy of a spec are refused briefly, or mean the
 * same in the labels that the node writes. An overlay's label is ignored, or has
 * addresses that are safe to pass on. The first line is the label, and the others are
 * variables.
 */
class LabelFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		List<String> lines = List.of(text(input).split("\n", -1));
		boolean hasRules = checkRules(spec("com.docker.swarm.constraints", lines));
		boolean hasPolicy = checkPolicy(spec(ReschedulePolicy.LABEL, lines));
		return checkOverlay(spec(Labels.OVERLAY, lines)) || hasRules || hasPolicy;
	}

	private static ObjectNode spec(String label, List<String> lines) {
		ObjectNode spec = JsonMapper.shared().createObjectNode();
		spec.putObject("Labels").put(label, lines.getFirst());
		lines.stream().skip(1).forEach(spec.putArray("Env")::add);
		return spec;
	}

	private static boolean checkRules(ObjectNode spec) {
		PlacementRules rules = unlessRefused(() -> PlacementRules.of(spec));
		if (rules == null) {
			return false;
		}
		for (PlacementExpression rule : rules.constraints()) {
			if (rule.isExact() && !rule.value().contains("|")) {
				assertThat(rule.allows(List.of(rule.value()))).isNotEqualTo(rule.isNegated());
				assertThat(rule.allows(List.of(rule.value() + "x"))).isEqualTo(rule.isNegated());
			}
		}
		PlacementRules.moveToLabels(spec);
		assertThat(spec.path("Env")).noneMatch((variable) -> variable.asString().startsWith("constraint:"));
		assertThat(texts(PlacementRules.of(spec))).isEqualTo(texts(rules));
		return !rules.constraints().isEmpty();
	}

	/** An affinity to an id is not kept. */
	private static List<String> texts(PlacementRules rules) {
		return Stream.concat(rules.constraints().stream(), rules.affinities().stream())
			.map(PlacementExpression::text)
			.filter((text) -> !text.matches("container==[0-9a-f]{64}"))
			.toList();
	}

	private static boolean checkPolicy(ObjectNode spec) {
		spec.withObjectProperty("Labels").put(Labels.FAILOVER, "copied").put(Labels.LINEAGE, "copied");
		ReschedulePolicy asked;
		try {
			asked = ReschedulePolicy.askedIn(spec);
		}
		catch (EngineException ex) {
			assertThat(ex.errorCode()).isEqualTo(ErrorCode.BAD_REQUEST);
			assertThat(ex.getMessage()).hasSizeLessThan(300).doesNotContain("\n");
			return false;
		}
		List<JsonNode> others = spec.path("Env")
			.valueStream()
			.filter((variable) -> !variable.asString().startsWith("reschedule:"))
			.toList();
		ReschedulePolicy.moveToLabels(spec);
		assertThat(ReschedulePolicy.of(spec.path("Labels"))).isEqualTo(asked);
		assertThat(spec.path("Env")).containsExactlyElementsOf(others);
		assertThat(spec.path("Labels")).noneMatch((value) -> value.asString().equals("copied"));
		return asked != null;
	}

	private static boolean checkOverlay(ObjectNode spec) {
		spec.withObjectProperty("Labels").put(Labels.NETWORK_ID, "a".repeat(64));
		Overlay overlay = Overlay.of(spec);
		if (overlay == null) {
			return false;
		}
		overlay.writeLabels(spec);
		overlay.writeSettings(spec);
		assertThat(Overlay.of(spec)).isEqualTo(overlay);
		assertThat(overlay.range().contains(overlay.addresses())).isTrue();
		assertThat(overlay.addresses().hasAddress(overlay.gateway())).isTrue();
		if (!overlay.subnet6().isEmpty()) {
			assertThat(overlay.subnet6()).matches("[\\p{XDigit}:.]+/[0-9]+");
			assertThat(overlay.hasAddress6(spec.at("/IPAM/Config/1/Gateway").asString())).isTrue();
		}
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("[\"zone==a\",\"disk!=~/ssd|nvme/\"]\nconstraint:node==b*",
				"\nconstraint:zone!=a\naffinity:image==~web\nwhitelist:node==a|b", "[\"on-node-failure\"]\nA=1",
				"\nreschedule:on-node-failure-or-split=",
				"""
						{"subnet":"10.208.16.0/20","range":"10.208.16.0/20","subnet6":"fd00:1::/64","slice":63,"mtu":1370}""");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("\nconstraint:", "\nwhitelist:", "\nreschedule:", "off", "-or-split", "==", "!=", "~", "*", "/",
				"|", "\\E", "\\Q", "{999}", "[", "]", "\"", "'", ",", " ", "“", "\0", "İ", "%s", "$1", "-", "+", "0",
				"9", ":", "%1");
	}

}
