package com.deblox.dockermod.core.traffic;

import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import tools.jackson.databind.JsonNode;

/**
 * The traffic of a cluster without clients: containers stop at once.
 */
public class NoTraffic implements Traffic, SiteRoutes {

	/** For containers without hooks. */
	public static final Lifecycle LIFECYCLE = new Lifecycle((container) -> Hooks.NONE, new NoTraffic(),
			new NoTraffic());

	@Override
	public void without(List<? extends ContainerView> containers, Runnable stop) {
		stop.run();
	}

	@Override
	public void withoutReplicas(List<? extends ContainerView> containers, Runnable stop) {
		stop.run();
	}

	@Override
	public Arrival expectReplacements(List<? extends ContainerView> containers) {
		return Arrival.NONE;
	}

	@Override
	public void checkReplaceable(List<? extends ContainerView> containers) {
	}

	@Override
	public Optional<String> findLocalSite(List<? extends ContainerView> containers) {
		return Optional.empty();
	}

	@Override
	public boolean isIngressHost(NodeName node) {
		return false;
	}

	@Override
	public boolean covers(JsonNode labels, JsonNode others) {
		return false;
	}

}
