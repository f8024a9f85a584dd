package com.deblox.dockermod.core.provisioning;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.images.SpecImages;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.rights.ComposeSubstitutes;
import com.deblox.dockermod.core.rights.ImageResolver;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares the order of a user for its placement: names its owner, and replaces what a
 * compose file asks for and the user may not have.
 *
 * @param locations knows the owners of compose projects
 * @param substitutes replaces ports and folders
 * @param names finds the user's own image of a name
 */
public record UserOrders(Locations locations, ComposeSubstitutes substitutes, ImageSupply.Sources images,
		ImageResolver names) implements Function<CreateOrder, UserOrders.Prepared> {

	@Override
	public Prepared apply(CreateOrder order) {
		if (order.caller().isAdmin()) {
			return new Prepared(order, List.of());
		}
		ObjectNode spec = order.spec().deepCopy();
		this.locations.nameOwner(spec, order.caller());
		// also the mounted ones: they are copied with all rights before the host checks
		// the spec
		SpecImages.replace(spec, (name) -> this.names.resolve(name, order.caller()));
		List<String> warnings = this.substitutes.apply(spec, () -> volumesOf(new CreateRequest(spec).image(), order));
		return new Prepared(new CreateOrder(spec, order.name(), order.instances(), order.pull(), order.node(),
				order.asked(), order.platform(), order.version(), order.registryAuth(), order.context()), warnings);
	}

	/** Compose pulls the image before it creates a container. */
	private Collection<String> volumesOf(String image, CreateOrder order) {
		if (image.isEmpty()) {
			return List.of();
		}
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("images", image, "json"), order.context(),
				this.images.deadlines().quick());
		return this.images.fanOut()
			.find(this.images.nodes().up(), inspect, null)
			.stream()
			.map(NodeResponse::json)
			.filter(Objects::nonNull)
			.findFirst()
			.map((found) -> new ImageDetails(found).volumePaths())
			.orElse(List.of());
	}

	/**
	 * An order that can be placed.
	 *
	 * @param warnings what differs from the order that the user sent
	 */
	public record Prepared(CreateOrder order, List<String> warnings) {

		/** Adds the warnings to those of the daemon, which clients print. */
		NodeResponse warn(NodeResponse response) {
			if (this.warnings.isEmpty() || response.isError() || !(response instanceof NodeResponse.Answered created)) {
				return response;
			}
			return NodeResponse.Answered.of(DockerFormat.withWarnings(created.toResponse(), this.warnings));
		}

	}

}
