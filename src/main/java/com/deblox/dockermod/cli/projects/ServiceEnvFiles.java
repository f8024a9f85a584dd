package com.deblox.dockermod.cli.projects;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The entries under {@code env_file} of each service, in the order in which compose reads
 * them. A further compose file then puts the cluster's env files among them, so nothing
 * is written into the user's folder.
 */
final class ServiceEnvFiles {

	private final Map<String, Map<Path, ObjectNode>> services = new TreeMap<>();

	/**
	 * Notes what one compose file says about a service.
	 * @param paths resolves the path of an entry
	 */
	void add(String service, @Nullable Node list, Function<@Nullable Node, Path> paths) {
		if (list == null) {
			return;
		}
		String tag = list.getTag().getValue();
		if (tag.equals("!override") || tag.equals("!reset")) {
			this.services.remove(service);
		}
		for (Node item : tag.equals("!reset") ? List.<Node>of() : YamlNodes.items(list)) {
			Path path = paths.apply((item instanceof MappingNode) ? YamlNodes.get(item, "path") : item);
			ObjectNode entry = entryOf(path);
			for (String key : List.of("required", "format")) {
				String value = YamlNodes.text(YamlNodes.get(item, key));
				if (value.matches("(?i)true|false")) {
					entry.put(key, Boolean.parseBoolean(value));
				}
				else if (!value.isEmpty()) {
					entry.put(key, value);
				}
			}
			this.services.computeIfAbsent(service, (same) -> new LinkedHashMap<>()).put(path, entry);
		}
	}

	/**
	 * Writes that compose file, and returns {@code null} if no service has an env file of
	 * the cluster.
	 */
	@Nullable Path write(StoredValues stored) {
		StringBuilder text = new StringBuilder();
		this.services.forEach((service, files) -> {
			if (files.keySet().stream().anyMatch(stored.envFiles()::containsKey)) {
				ArrayNode list = JsonNodeFactory.instance.arrayNode();
				files.forEach((path, entry) -> {
					if (!stored.replaced().contains(path)) {
						list.add(entry);
					}
					Optional.ofNullable(stored.envFiles().get(path))
						.ifPresent((names) -> list.add(entryOf(LocalCompose.temporary(".env", stored.textOf(names)))));
				});
				text.append("  ")
					.append(list.stringNode(service))
					.append(":\n    env_file: !override ")
					.append(list)
					.append('\n');
			}
		});
		return text.isEmpty() ? null : LocalCompose.temporary(".yaml", "services:\n" + text);
	}

	private static ObjectNode entryOf(Path path) {
		return JsonNodeFactory.instance.objectNode().put("path", path.toString().replace("$", "$$"));
	}

}
