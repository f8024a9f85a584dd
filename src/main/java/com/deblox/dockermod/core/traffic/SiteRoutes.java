package com.deblox.dockermod.core.traffic;

import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.JsonNode;

/**
 * What the ingress hosts mean for a change that replaces containers. Thread-safe.
 */
public interface SiteRoutes {

	/**
	 * Notes the ingress hosts that pass requests to containers, before these stop.
	 */
	Arrival expectReplacements(List<? extends ContainerView> containers);

	/**
	 * Refuses containers whose replacements a running proxy would not learn of.
	 * @throws DaemonError with the reason
	 */
	void checkReplaceable(List<? extends ContainerView> containers);

	/** Finds a site of containers that only the proxy on their own host reaches. */
	Optional<String> findLocalSite(List<? extends ContainerView> containers);

	boolean isIngressHost(NodeName node);

	/** Whether some labels name an address of other labels, or one above it. */
	boolean covers(JsonNode labels, JsonNode others);

	/** The time until new containers get the requests that the old ones got. */
	@FunctionalInterface
	interface Arrival {

		Arrival NONE = (references, client) -> {
		};

		/**
		 * Waits until those ingress hosts pass requests to each new container that has a
		 * domain. A host that has stopped serving meanwhile does not count.
		 * @throws DaemonError with the reason, as a clause
		 */
		void await(List<String> references, EngineClient client);

	}

}
