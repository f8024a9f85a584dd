package com.deblox.dockermod.frontends.dockerapi;

import java.util.function.BiPredicate;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.placement.Locations;
import org.jspecify.annotations.Nullable;

/**
 * Restricts lists and prunes to what a client means by the filter {@code label}. If a
 * compose project was started separately on several hosts, the filter means one copy of
 * it. Otherwise, compose would take the containers of other hosts for its own leftovers,
 * and remove them. The label of a tool such as Testcontainers means the objects on the
 * node that received the request.
 *
 * @param locations knows the copies, and the labels of the tools
 */
record ProjectFilter(Locations locations, NodeName self) {

	private static final String LABEL = Labels.PROJECT + "=";

	/**
	 * Finds the copy that a request means with the filter {@code label}.
	 * @param request a request for a list
	 * @return the copy, or everything on this node as a copy without a project;
	 * {@code null} if the answer needs no restriction
	 */
	Locations.@Nullable ProjectCopy of(EngineRequest request) {
		for (String label : DaemonJson.names(DaemonJson.readParameter(request, "filters").path("label"))) {
			if (label.startsWith(LABEL)) {
				String name = label.substring(LABEL.length());
				return this.locations.copy(ProjectName.of(this.locations.ownerOf(name, request.caller()), name).key(),
						this.self);
			}
			if (this.locations.isHostLabel(label)) {
				return new Locations.ProjectCopy("", this.self);
			}
		}
		return null;
	}

	/**
	 * Returns the test for the containers that the list of a project leaves out. Compose
	 * would count the old container of a returning host, and could remove its
	 * replacement.
	 */
	BiPredicate<NodeName, String> superseded(EngineRequest request) {
		boolean isOfProject = DaemonJson.names(DaemonJson.readParameter(request, "filters").path("label"))
			.stream()
			.anyMatch((label) -> label.startsWith(LABEL));
		return (node, id) -> isOfProject && this.locations.isSuperseded(node, id);
	}

	/**
	 * Returns a handler that sends a prune to a single node if its filter is restricted
	 * to that node, unless the client names the nodes itself.
	 * @param all handles a prune on all nodes
	 */
	Engine prune(Engine all, ClusterRequests requests) {
		return (request) -> {
			Locations.ProjectCopy copy = PrunedNodes.areNamed(request) ? null : of(request);
			return (copy == null) ? all.execute(request)
					: requests.execute(request.withNode((copy.home() != null) ? copy.home() : this.self));
		};
	}

}
