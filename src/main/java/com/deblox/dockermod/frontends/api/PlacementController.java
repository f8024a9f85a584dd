package com.deblox.dockermod.frontends.api;

import java.io.IOException;

import com.deblox.dockermod.frontends.actions.PlacementPreview;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * Tells which nodes would get new containers, and creates none.
 */
@ApiController
class PlacementController {

	private final PlacementPreview preview;

	PlacementController(PlacementPreview preview) {
		this.preview = preview;
	}

	@PostMapping("/cluster/placement")
	PlacementPreview.Answer preview(HttpServletRequest request) throws IOException {
		ObservedRequests.onlyReads(request);
		return this.preview.of(request.getInputStream(), ObservedRequests.context(request));
	}

}
