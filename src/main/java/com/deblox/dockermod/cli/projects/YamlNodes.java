package com.deblox.dockermod.cli.projects;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads a tree of YAML. A missing node, or one of another kind, counts as empty.
 */
final class YamlNodes {

	private YamlNodes() {
	}

	static @Nullable Node get(@Nullable Node map, String key) {
		return entries(map).get(key);
	}

	static Map<String, Node> entries(@Nullable Node node) {
		Map<String, Node> entries = new LinkedHashMap<>();
		for (NodeTuple entry : (node instanceof MappingNode map) ? map.getValue() : List.<NodeTuple>of()) {
			if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
				items(entry.getValueNode()).forEach((merged) -> entries(merged).forEach(entries::putIfAbsent));
			}
			else {
				entries.put(text(entry.getKeyNode()), entry.getValueNode());
			}
		}
		return entries;
	}

	/** Compose takes a single value in place of a list. */
	static List<Node> items(@Nullable Node node) {
		if (node instanceof SequenceNode list) {
			return list.getValue();
		}
		return (node != null) ? List.of(node) : List.of();
	}

	static String text(@Nullable Node node) {
		return (node instanceof ScalarNode scalar) ? scalar.getValue() : "";
	}

}
