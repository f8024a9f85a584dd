package com.deblox.dockermod.features.recovery;

import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves what was lost with hosts, only to administrators. */
@ApiController
class LossesController {

	private final LossReport report;

	private final RoleRights rights;

	LossesController(LossReport report, RoleRights rights) {
		this.report = report;
		this.rights = rights;
	}

	@GetMapping("/cluster/losses")
	LossReport.Losses list(@RequestParam(required = false) @Nullable String node, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "see what was lost with a host");
		return this.report.of(node);
	}

}
