package com.deblox.dockermod.core.projects;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The commands that a compose file runs in the containers of a service. No label has
 * them.
 *
 * @param postStart the entries of {@code post_start}, as bodies that create an exec
 * @param preStop those of {@code pre_stop}
 * @param preStart set if the service has {@code pre_start}, which only compose can run
 */
public record Hooks(List<JsonNode> postStart, List<JsonNode> preStop,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean preStart) {

	/** For a container without hooks, or whose file the cluster does not have. */
	public static final Hooks NONE = new Hooks(List.of(), List.of());

	public Hooks(List<JsonNode> postStart, List<JsonNode> preStop) {
		this(postStart, preStop, null);
	}

	public Hooks withoutPreStop() {
		return new Hooks(this.postStart, List.of(), this.preStart);
	}

	/** Finds the hooks of containers. */
	@FunctionalInterface
	public interface Source {

		/**
		 * Reads the compose file of a container.
		 * @throws EngineException if the file has hooks, and cannot be read
		 */
		Hooks find(ContainerDetails container);

	}

}
