package com.deblox.dockermod.base.labels;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The policy with which a container asks for failover: in {@link Labels#FAILOVER_POLICY},
 * or in the label or the variable of classic Swarm.
 */
public enum ReschedulePolicy {

	/** Rather two copies than none. */
	AVAILABLE("on-node-failure-or-split"),

	/** Never two copies at once. */
	EXCLUSIVE("on-node-failure");

	/**
	 * Classic Swarm's label, a JSON array. Each container with a policy gets it, so nodes
	 * of all versions read the same.
	 */
	public static final String LABEL = "com.docker.swarm.reschedule-policies";

	/** The reason why a host cannot enforce {@link #EXCLUSIVE}. */
	public static final String NO_GUARD = "its guard does not run: run 'sudo systemctl enable --now dockermod-guard' there";

	private static final String VARIABLE = "reschedule:";

	private static final String OFF = "off";

	private final String value;

	ReschedulePolicy(String value) {
		this.value = value;
	}

	@JsonValue
	public String value() {
		return this.value;
	}

	/**
	 * Reads the policy from the labels of a container. {@link #LABEL} counts only
	 * together with {@link Labels#FAILOVER}, because a container can also have it without
	 * having asked DockerMod for failover.
	 * @return the policy, or {@code null} if it has none
	 */
	public static @Nullable ReschedulePolicy of(JsonNode labels) {
		return labels.path(Labels.FAILOVER).asString("").isEmpty() ? null : choose(inLabel(labels));
	}

	/**
	 * Reads the policy that a client asks for, in the environment or in a label.
	 * @param spec the client's create spec
	 * @return the policy, or {@code null} if it asks for none. A one-off command of
	 * compose has none, as it has no restart policy
	 * @throws EngineException if the policy is unknown
	 */
	public static @Nullable ReschedulePolicy askedIn(JsonNode spec) {
		Stream<String> variables = variables(spec).map((variable) -> variable.asString().substring(VARIABLE.length()));
		Stream<String> labels = Stream.concat(Stream.of(plainLabel(spec)), inLabel(spec.path("Labels")));
		ReschedulePolicy policy = choose(Stream.concat(labels, variables));
		return spec.path("Labels").path(Labels.ONE_OFF).asString("").equals("True") ? null : policy;
	}

	/**
	 * Rewrites the policy that a client asks for into the labels that {@link #of} reads.
	 * The container does not see the variable, and inherits no failover state from a
	 * container whose labels the client has copied.
	 * @param spec the client's create spec, which is changed
	 */
	public static void moveToLabels(ObjectNode spec) {
		ReschedulePolicy policy = askedIn(spec);
		if (spec.get("Env") instanceof ArrayNode env) {
			env.removeIf(ReschedulePolicy::isVariable);
		}
		if (spec.get("Labels") instanceof ObjectNode labels) {
			labels.remove(List.of(Labels.FAILOVER, Labels.LINEAGE));
		}
		if (policy != null) {
			spec.withObjectProperty("Labels").put(LABEL, "[\"" + policy.value + "\"]").put(Labels.FAILOVER, "{}");
		}
	}

	/**
	 * Treats a policy that an update has added or changed as newly requested. The changed
	 * form replaces the others.
	 * @param before the configuration of the old container
	 * @param unchanged its spec, which lacks the labels of its image
	 * @param spec the spec of the new one, which is changed
	 */
	public static void followChange(JsonNode before, JsonNode unchanged, ObjectNode spec) {
		List<JsonNode> variables = variables(spec).toList();
		boolean keepsPlainLabel = plainLabel(spec).equals(plainLabel(unchanged));
		if (keepsPlainLabel && variables.equals(variables(before).toList())
				&& before.path("Labels").path(LABEL).equals(spec.path("Labels").path(LABEL))) {
			return;
		}
		ObjectNode labels = spec.withObjectProperty("Labels");
		if (keepsPlainLabel) {
			labels.remove(Labels.FAILOVER_POLICY);
		}
		if (!variables.isEmpty()
				|| (!keepsPlainLabel && before.path("Labels").path(LABEL).equals(labels.path(LABEL)))) {
			labels.remove(LABEL);
		}
		moveToLabels(spec);
		if (labels.has(Labels.FAILOVER) && before.path("Labels").has(Labels.LINEAGE)) {
			labels.set(Labels.LINEAGE, before.path("Labels").path(Labels.LINEAGE));
		}
	}

	private static String plainLabel(JsonNode spec) {
		return spec.path("Labels").path(Labels.FAILOVER_POLICY).asString("");
	}

	private static Stream<JsonNode> variables(JsonNode spec) {
		return spec.path("Env").valueStream().filter(ReschedulePolicy::isVariable);
	}

	private static boolean isVariable(JsonNode variable) {
		return variable.asString("").startsWith(VARIABLE);
	}

	/** Users also write the policy without the array, or with other quotes. */
	private static Stream<String> inLabel(JsonNode labels) {
		return Stream.of(labels.path(LABEL).asString("").replaceAll("[\\[\\]]", "").split(",", -1));
	}

	private static @Nullable ReschedulePolicy choose(Stream<String> texts) {
		List<String> asked = texts.map((text) -> text.replaceAll("[\"'\\s\\u2018-\\u201f\\ufeff]|=$", ""))
			.map((text) -> text.toLowerCase(Locale.ROOT).replace('_', '-'))
			.filter((text) -> !text.isEmpty())
			.distinct()
			.toList();
		if (asked.isEmpty() || asked.equals(List.of(OFF))) {
			return null;
		}
		String shown = String.join(", ", asked);
		return Stream.of(values())
			.filter((policy) -> asked.equals(List.of(policy.value)))
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.BAD_REQUEST, null,
					"The failover policy \"" + shown.substring(0, Math.min(shown.length(), 100))
							+ "\" is unknown. Name one policy, as in the label " + Labels.FAILOVER_POLICY + ": "
							+ AVAILABLE.value + " (rather two copies than none), " + EXCLUSIVE.value
							+ " (never two copies) or " + OFF));
	}

}
