package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.docker.MountFeature;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The hosts that may have to mount the files of a project whose home is this host.
 *
 * @param resources the networks of all hosts
 * @param spreadsAll whether a setting lets each new project span hosts
 */
public record FileHosts(Cluster cluster, ResourceIndex resources, boolean spreadsAll) {

	/** Whether a project has a network that spans hosts. */
	public boolean spans(ComposeModel model) {
		return this.spreadsAll || model.all("networks").anyMatch(this::spans);
	}

	/** Whether a service is in such a network. */
	public boolean spans(ComposeModel model, JsonNode service) {
		return service.path("networks")
			.propertyNames()
			.stream()
			.anyMatch((key) -> this.spreadsAll || spans(model.entry("networks", key)));
	}

	private boolean spans(JsonNode network) {
		String name = ComposeText.of(network.path("name"));
		return network.path("labels").path(Labels.PLACEMENT).asString("").equals(Labels.SPREAD)
				|| this.resources.networks().stream().anyMatch((entry) -> {
					NetworkDefinition definition = entry.network();
					return entry.name().equals(name) && definition != null && definition.overlay() != null;
				});
	}

	/**
	 * Finds a host that cannot mount the files.
	 * @param mayLeave whether containers can run on other hosts than this one
	 * @return the reason, with the name of the node, or {@code null}
	 */
	@Nullable String findObstacle(boolean mayLeave) {
		return this.cluster.nodes()
			.stream()
			.filter((node) -> mayLeave || node.name().equals(this.cluster.self()))
			.filter((node) -> MountFeature.SUBPATH.isMissingIn(node.engine()))
			.map((node) -> node.name() + " has a Docker before version 26")
			.findFirst()
			.orElse(null);
	}

}
