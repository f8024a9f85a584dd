package com.deblox.dockermod.core.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Excludes nodes that do not meet an affinity: a rule about the containers, images and
 * labels on a node. It queries the daemons only for an order with affinities.
 */
final class AffinityFilter implements PlacementFilter {

	private static final String CONTAINER = "container";

	private static final String IMAGE = "image";

	/** The work of all affinities for one node: about a second in the worst case. */
	private static final long MAX_STEPS = 100_000_000;

	private final List<PlacementExpression> affinities;

	private final DaemonQueries daemons;

	private final Map<PlacementExpression, Map<NodeName, Boolean>> results = new LinkedHashMap<>();

	AffinityFilter(List<PlacementExpression> affinities, DaemonQueries daemons) {
		this.affinities = affinities;
		this.daemons = daemons;
	}

	@Override
	public String name() {
		return "affinity";
	}

	@Override
	public void prepare(List<Node> nodes) {
		for (PlacementExpression affinity : this.affinities) {
			if (!affinity.isSoft()) {
				this.results.put(affinity, evaluate(affinity, nodes));
			}
		}
	}

	@Override
	public @Nullable String refuse(Node node) {
		for (Map.Entry<PlacementExpression, Map<NodeName, Boolean>> result : this.results.entrySet()) {
			Boolean met = result.getValue().get(node.name());
			if (!Boolean.TRUE.equals(met)) {
				return "the affinity " + result.getKey().text()
						+ ((met != null) ? " is not met" : " is not known to be met: it did not answer");
			}
		}
		return null;
	}

	/** Returns for each node that answered whether it meets the affinity. */
	Map<NodeName, Boolean> evaluate(PlacementExpression affinity, List<Node> nodes) {
		Map<NodeName, Boolean> met = new HashMap<>();
		for (NodeResponse response : this.daemons.get(nodes, path(affinity))) {
			if (response instanceof NodeResponse.Answered answered && answered.status() == 404 && isInspect(affinity)) {
				met.put(answered.node(), affinity.isNegated());
			}
			else if (response instanceof NodeResponse.Answered answered && answered.status() == 200) {
				met.put(answered.node(),
						isInspect(affinity) ? !affinity.isNegated() : isMet(affinity, answered.body()));
			}
		}
		return met;
	}

	/** Whether inspecting one container or image replaces reading the whole list. */
	private static boolean isInspect(PlacementExpression affinity) {
		boolean isNamed = affinity.key().equals(CONTAINER) || affinity.key().equals(IMAGE);
		// a value such as ".." is no name, and would change the path
		return isNamed && affinity.isExact() && !affinity.value().startsWith(".");
	}

	private static DockerPath path(PlacementExpression affinity) {
		if (isInspect(affinity)) {
			return DockerPath.of(affinity.key() + "s", affinity.value(), "json");
		}
		DockerPath containers = DockerPath.of("containers", "json").with("all", "1");
		return switch (affinity.key()) {
			case CONTAINER -> containers;
			case IMAGE -> DockerPath.of("images", "json");
			default -> {
				ObjectNode filters = JsonNodeFactory.instance.objectNode();
				filters.putArray("label").add(affinity.key());
				yield containers.with("filters", filters);
			}
		};
	}

	private boolean isMet(PlacementExpression affinity, byte[] list) {
		List<String> values = new ArrayList<>();
		try {
			for (JsonNode item : JsonMapper.shared().readTree(list)) {
				switch (affinity.key()) {
					case CONTAINER -> {
						ContainerSummary container = new ContainerSummary(item);
						values.add(container.id());
						values.addAll(container.names());
					}
					case IMAGE -> {
						ImageSummary image = new ImageSummary(item);
						values.add(image.id());
						image.tags().forEach((tag) -> values.addAll(List.of(tag, ImageReference.parse(tag).name())));
					}
					default -> values.add(DockerObject.of(item).label(affinity.key()));
				}
			}
		}
		catch (JacksonException ex) {
			return false;
		}
		checkWork(affinity, values);
		return affinity.allows(values);
	}

	/** Clients choose the values, too: names and labels can be very long. */
	private void checkWork(PlacementExpression affinity, List<String> values) {
		long characters = values.stream().mapToLong(String::length).sum();
		long patterns = this.affinities.stream().filter((one) -> !one.isExact()).count();
		if (!affinity.isExact() && characters * affinity.pattern().size() * patterns > MAX_STEPS) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The affinity " + affinity.text() + " would take too long for the " + characters
							+ " characters of names or labels on a node: "
							+ "use an exact value, or fewer and simpler patterns");
		}
	}

}
