package com.deblox.dockermod.features.limits;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Serves the limits of users and groups and their use, from the memory of this node.
 */
@ApiController
class LimitsController {

	private final ClusterUsage usage;

	private final RoleRights rights;

	LimitsController(ClusterUsage usage, RoleRights rights) {
		this.usage = usage;
		this.rights = rights;
	}

	@GetMapping("/cluster/limits")
	Map<String, List<ClusterUsage.Row>> list(HttpServletRequest request) {
		RequestContext context = ObservedRequests.context(request);
		this.rights.checkUse(context, "read the limits");
		return Map.of("limits", this.usage.describe(context.caller()));
	}

}
