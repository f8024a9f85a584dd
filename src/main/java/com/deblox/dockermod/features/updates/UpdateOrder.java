package com.deblox.dockermod.features.updates;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.Lifecycle;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client's request for an update, and the services that carry it out.
 *
 * @param login the credentials for the pulls, or {@code null} for those of this host
 */
record UpdateOrder(ContainerUpdater updater, UpdateTargets targets, Lifecycle lifecycle, ObjectNode change,
		@Nullable String login, RequestContext context, UpdatePlan.Around around) {

	/** Returns a client that holds even an administrator to the owner's limits. */
	EngineClient clientOn(NodeName host) {
		EngineClient client = new EngineClient((request) -> this.targets.cluster().execute(request.withNode(host)),
				this.context);
		return this.context.caller().isAdmin() ? client.asNode() : client;
	}

}
