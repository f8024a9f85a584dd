package com.deblox.dockermod.cli.containers;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads containers from the index of a node, which asks no daemon.
 */
public record IndexedContainers(NodeClient node) {

	public static final DockerPath PATH = DockerPath.of("cluster", "containers");

	private static final int PAGE_SIZE = 1000;

	/** The states that {@code docker ps} shows without {@code --all}. */
	private static final Set<String> ALIVE = Set.of("running", "paused", "restarting");

	public static boolean isAlive(JsonNode container) {
		return ALIVE.contains(container.path("state").asString(""));
	}

	/** Returns the containers of all projects with this name, sorted by name. */
	public Members ofProject(String project) {
		JsonNode response = read(PATH.with("label", Labels.PROJECT + "=" + project), (container) -> true);
		String missing = response.path("nodes")
			.valueStream()
			.filter((each) -> each.has("error"))
			.map((each) -> CliJson.text(each, "error"))
			.collect(Collectors.joining("; "));
		return new Members(response.path("containers").valueStream().toList(),
				response.path("complete").asBoolean(true) ? null : missing);
	}

	public List<JsonNode> list(DockerPath path) {
		return read(path, (container) -> true).path("containers").valueStream().toList();
	}

	/** Returns the response with the wanted containers of all pages. */
	public ObjectNode read(DockerPath path, Predicate<JsonNode> isWanted) {
		ObjectNode first = readPage(path, 0);
		ArrayNode containers = first.arrayNode();
		// a container created meanwhile moves another one onto the next page
		Set<String> seen = new HashSet<>();
		ObjectNode page = first;
		int read = 0;
		while (!page.path("containers").isEmpty()) {
			for (JsonNode container : page.path("containers")) {
				if (isWanted.test(container) && seen.add(reference(container))) {
					containers.add(container);
				}
			}
			read += page.path("containers").size();
			if (read >= first.path("total").asInt()) {
				break;
			}
			page = readPage(path, read);
		}
		first.set("containers", containers);
		first.put("total", containers.size());
		first.remove(List.of("offset", "limit"));
		return first;
	}

	/** Includes the node, because a cloned host has the container ids of its original. */
	public static String reference(JsonNode container) {
		return container.path("dockerInstance").asString("") + "/" + container.path("containerId").asString("");
	}

	private ObjectNode readPage(DockerPath path, int offset) {
		if (this.node.get(path.with("limit", PAGE_SIZE).with("offset", offset)) instanceof ObjectNode page) {
			return page;
		}
		throw this.node.notDockerMod(null);
	}

	/**
	 * The containers of a project.
	 *
	 * @param missing why the index lacks some nodes, or {@code null} if it is complete
	 */
	public record Members(List<JsonNode> containers, @Nullable String missing) {

		static final Members NONE = new Members(List.of(), null);

		/** Names the missing nodes, and returns whether there are any. */
		public boolean reportMissing(LinePrinter err) {
			if (this.missing != null) {
				err.printNow("Containers can be missing: " + this.missing);
			}
			return this.missing != null;
		}

	}

}
