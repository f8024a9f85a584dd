package com.deblox.dockermod.features.deploys;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.features.compose.ComposeModel;

/**
 * Tells from its settings whether a service needs the host of its project or its data.
 */
record ServiceTies(ResourceIndex resources, PlacementProperties properties) {

	boolean isTied(ComposeService service, ComposeModel model) {
		return usesHost(service) || ServicePlacement.volumesOf(service, model).findAny().isPresent()
				|| ProjectNetwork.allOf(model)
					.stream()
					.anyMatch(
							(other) -> service.networks().contains(other.key()) && (!other.addressOf(service).isEmpty()
									|| (!other.asksToSpread() && this.resources.overlays(other.name()).isEmpty())));
	}

	boolean usesHost(ComposeService service) {
		return service.has("devices") || service.usesHostGateway()
				|| service.publishedPorts().anyMatch((port) -> port.matches("[1-9]\\d*"))
				|| service.mounts().anyMatch((mount) -> mount.isBind() && !this.properties.isShared(mount.source()));
	}

}
