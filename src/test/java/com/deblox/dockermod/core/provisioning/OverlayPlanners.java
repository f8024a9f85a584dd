package com.deblox.dockermod.core.provisioning;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Planners for the tests of other packages.
 */
public final class OverlayPlanners {

	private OverlayPlanners() {
	}

	/** Creates a planner for tests without overlays. */
	public static OverlayPlanner idle() {
		return new OverlayPlanner(mock(), mock(), mock(), mock(), new OverlayProperties(List.of(), true),
				(spec, caller) -> false);
	}

	/** Returns a planner for which a host can have any overlay. */
	public static OverlayPlanner on(NodeName host) {
		OverlayPlanner.Hosts hosts = mock();
		given(hosts.askAll(any(), any()))
			.willReturn(Map.of(host, new OverlayHost("", "", true, 1500, List.of(), List.of(), List.of())));
		return new OverlayPlanner(hosts, mock(), mock(), mock(), new OverlayProperties(List.of("10.208.0.0/12"), true),
				(spec, caller) -> false);
	}

}
