package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;

/**
 * Excludes nodes that do not meet a constraint: a rule about the name of a node, its
 * daemon, and its labels.
 * <p>
 * Keys are case-insensitive, and an architecture can be amd64 or x86_64 alike.
 *
 * @param successors as in {@link HostSuccessors}
 */
record ConstraintFilter(List<PlacementExpression> constraints,
		Map<String, String> successors) implements PlacementFilter {

	@Override
	public String name() {
		return "constraint";
	}

	@Override
	public @Nullable String refuse(Node node) {
		for (PlacementExpression constraint : this.constraints) {
			if (!constraint.isSoft() && !isMet(constraint, node)) {
				List<String> values = values(node, constraint.key());
				return "the constraint " + constraint.text() + " is not met, "
						+ (values.isEmpty() ? "it has no " + constraint.key()
								: "its " + constraint.key() + " is " + describe(constraint.key(), values));
			}
		}
		return null;
	}

	/** A constraint can name a node by the id of its engine, which few people know. */
	private static String describe(String key, List<String> values) {
		return key.equalsIgnoreCase("node") ? values.getFirst() : String.join(", ", values);
	}

	/** A former name excludes no node, because one node can have them all. */
	boolean isMet(PlacementExpression constraint, Node node) {
		return constraint.allows(values(node, constraint.key()))
				|| (constraint.key().equalsIgnoreCase("node") && !constraint.isNegated()
						&& this.successors.entrySet()
							.stream()
							.anyMatch((former) -> former.getValue().equals(node.name().value())
									&& constraint.allows(List.of(former.getKey()))));
	}

	private static List<String> values(Node node, String key) {
		DaemonInfo engine = node.engine();
		Stream<String> values = switch (key.toLowerCase(Locale.ROOT)) {
			case "node" -> Stream.concat(Stream.of(node.name().value()), engineValue(engine, DaemonInfo::id));
			case "operatingsystem" -> engineValue(engine, DaemonInfo::operatingSystem);
			case "kernelversion" -> engineValue(engine, DaemonInfo::kernelVersion);
			case "storagedriver" -> engineValue(engine, DaemonInfo::storageDriver);
			case "architecture" -> (engine != null)
					? Stream.of(Platform.architecture(engine.architecture()), engine.architecture()).distinct()
					: Stream.of();
			default -> labels(node, key);
		};
		return values.filter((value) -> !value.isEmpty()).toList();
	}

	private static Stream<String> engineValue(@Nullable DaemonInfo engine, Function<DaemonInfo, String> value) {
		return Stream.ofNullable(engine).map(value);
	}

	/** The labels of the node override those that its daemon was started with. */
	private static Stream<String> labels(Node node, String key) {
		List<String> labels = labels(node.labels(), key);
		return labels.isEmpty() && node.engine() != null ? labels(node.engine().labels(), key).stream()
				: labels.stream();
	}

	private static List<String> labels(Map<String, String> labels, String key) {
		return labels.entrySet()
			.stream()
			.filter((label) -> label.getKey().equalsIgnoreCase(key))
			.map(Map.Entry::getValue)
			.toList();
	}

}
