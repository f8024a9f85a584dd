package com.deblox.dockermod.core.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.capacity.ClientPattern;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The placement rules in a create spec, as classic Swarm defines them: environment
 * variables {@code constraint:…} and {@code affinity:…}, or labels with JSON arrays of
 * the same expressions.
 *
 * @param constraints the rules about the node itself
 * @param affinities the rules about the containers, images and labels on the node
 */
public record PlacementRules(List<PlacementExpression> constraints, List<PlacementExpression> affinities) {

	/**
	 * docker-compose 1 sends this rule when it recreates a container with volumes. The id
	 * belongs to the old container, so no later container could meet the rule.
	 */
	private static final Pattern PASSING = Pattern.compile("container==[0-9a-f]{64}");

	/** Reads the rules, those in labels first. Throws if they are wrong or too large. */
	static PlacementRules of(JsonNode spec) {
		PlacementRules rules = new PlacementRules(new ArrayList<>(), new ArrayList<>());
		long weight = 0;
		for (Kind kind : Kind.values()) {
			for (String text : expressions(spec, kind)) {
				PlacementExpression rule = switch (kind) {
					case CONSTRAINTS -> PlacementExpression.parse("constraint", text);
					case AFFINITIES -> PlacementExpression.parse("affinity", text);
					case WHITELISTS -> PlacementExpression.ofWhitelist(text);
				};
				weight += rule.pattern().weight();
				if (weight > ClientPattern.MAX_WEIGHT) {
					throw new EngineException(ErrorCode.BAD_REQUEST, null, "The constraints and affinities are too "
							+ "large together: use fewer rules, or simpler regular expressions");
				}
				((kind == Kind.AFFINITIES) ? rules.affinities : rules.constraints).add(rule);
			}
		}
		return rules;
	}

	/**
	 * Moves the rules from the environment to labels, so that the container does not see
	 * them. Leaves out an affinity to the id of a container, which holds for this create
	 * only.
	 * @param spec the create spec, which is changed
	 */
	public static void moveToLabels(ObjectNode spec) {
		if (!(spec.get("Env") instanceof ArrayNode env)) {
			return;
		}
		for (Kind kind : Kind.values()) {
			List<String> lasting = inVariables(env, kind).stream()
				.filter((text) -> !PASSING.matcher(text).matches())
				.toList();
			if (!lasting.isEmpty()) {
				ArrayNode all = JsonMapper.shared().createArrayNode();
				inLabel(spec, kind).forEach(all::add);
				lasting.forEach(all::add);
				spec.withObject("/Labels").put(kind.label, all.toString());
			}
		}
		for (int i = env.size() - 1; i >= 0; i--) {
			String variable = env.get(i).asString("");
			if (Arrays.stream(Kind.values()).anyMatch((kind) -> variable.startsWith(kind.prefix))) {
				env.remove(i);
			}
		}
	}

	private static List<String> expressions(JsonNode spec, Kind kind) {
		List<String> expressions = new ArrayList<>(inLabel(spec, kind));
		expressions.addAll(inVariables(spec.path("Env"), kind));
		return expressions;
	}

	private static List<String> inVariables(JsonNode env, Kind kind) {
		List<String> expressions = new ArrayList<>();
		for (JsonNode variable : env) {
			String text = variable.asString("");
			if (text.startsWith(kind.prefix)) {
				expressions.add(text.substring(kind.prefix.length()));
			}
		}
		return expressions;
	}

	private static List<String> inLabel(JsonNode spec, Kind kind) {
		String label = new CreateRequest(spec).label(kind.label);
		if (label.isEmpty()) {
			return List.of();
		}
		try {
			if (JsonMapper.shared().readTree(label) instanceof ArrayNode array
					&& array.valueStream().allMatch(JsonNode::isString)) {
				return array.valueStream().map(JsonNode::asString).toList();
			}
		}
		catch (JacksonException ex) {
			// the error below names the label
		}
		throw new EngineException(ErrorCode.BAD_REQUEST, null, "The label " + kind.label
				+ " cannot be read. Write a JSON array of strings, as in [\"" + kind.example + "\"]");
	}

	private enum Kind {

		CONSTRAINTS("constraint:", "com.docker.swarm.constraints", "zone==a"),

		AFFINITIES("affinity:", "com.docker.swarm.affinities", "container!=web*"),

		WHITELISTS("whitelist:", "com.docker.swarm.whitelists", "node==node1|node2");

		private final String prefix;

		private final String label;

		private final String example;

		Kind(String prefix, String label, String example) {
			this.prefix = prefix;
			this.label = label;
			this.example = example;
		}

	}

}
