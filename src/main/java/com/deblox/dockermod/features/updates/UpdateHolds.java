package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;

/**
 * Reserves a project for all steps of its update, from the first pull to the last
 * restart. The host of each container takes a hold of its own for the replacement.
 */
record UpdateHolds(Holds holds, HoldScopes scopes) {

	Hold reserve(Map<UpdateTarget, ContainerDetails> containers, RequestContext context) {
		List<HoldScope> all = containers.entrySet()
			.stream()
			// the step of a container that could not be inspected reports that itself
			.filter((one) -> !one.getValue().id().isEmpty())
			.flatMap((one) -> this.scopes.of(one.getKey().node(), one.getValue()))
			.toList();
		return this.holds.take(ProjectChange.of(ProjectChange.Kind.UPDATE, context, all).asReservation());
	}

}
