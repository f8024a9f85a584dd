package com.deblox.dockermod.cli.containers;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.connection.DockerLogins;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the user's logins for an update. The node gets only those of the registries that
 * containers use.
 */
record UpdateLogins(Invocation command) {

	/**
	 * Returns the header with the logins, if there are any.
	 * @param update the path that chooses the containers
	 * @param change the body of the update, or {@code null} for a check
	 */
	Map<String, String> headers(DockerPath update, @Nullable JsonNode change) {
		DockerLogins logins = new DockerLogins(this.command.environment(), this.command.err()::printNow);
		if ((change != null && change.has("keepImage")) || !logins.mayHaveAny()) {
			return Map.of();
		}
		ObjectNode found = logins
			.of((change != null && change.has("image")) ? List.of(CliJson.text(change, "image")) : images(update));
		return found.isEmpty() ? Map.of() : Map.of("X-Registry-Config",
				Base64.getUrlEncoder().encodeToString(found.toString().getBytes(StandardCharsets.UTF_8)));
	}

	/** Of the filters, only that for a project narrows the choice here. */
	private List<String> images(DockerPath update) {
		List<String> named = update.values("container")
			.stream()
			.map((name) -> name.substring(name.indexOf('/') + 1))
			.toList();
		boolean hasFilters = named.isEmpty() || update.query().size() > named.size();
		return new IndexedContainers(this.command.node()).list(IndexedContainers.PATH)
			.stream()
			.filter((container) -> (hasFilters && matches(container, update)) || named.stream()
				.anyMatch((name) -> CliJson.text(container, "name").equals(name)
						|| CliJson.text(container, "containerId").startsWith(name)))
			.map((container) -> CliJson.text(container, "image"))
			.toList();
	}

	private static boolean matches(JsonNode container, DockerPath update) {
		String project = Labels.PROJECT + "=" + container.path("labels").path(Labels.PROJECT).asString("");
		return IndexedContainers.isAlive(container) && update.values("label")
			.stream()
			.allMatch((label) -> !label.startsWith(Labels.PROJECT + "=") || label.equals(project));
	}

}
