package com.deblox.dockermod.features.problems;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves the problems of the cluster, from the memory of this node.
 */
@ApiController
class ProblemsController {

	private static final int MAX_LIMIT = 1000;

	private final Problems problems;

	ProblemsController(Problems problems) {
		this.problems = problems;
	}

	@GetMapping("/cluster/problems")
	Problems.Page list(@RequestParam(required = false) @Nullable String id,
			@RequestParam(defaultValue = "100") int limit, HttpServletRequest request) {
		BadRequests.checkRange("limit", limit, MAX_LIMIT);
		if (id != null && !DockerFormat.isId(id)) {
			throw BadRequests.badRequest("The parameter \"id\" is \"" + BadRequests.shown(id)
					+ "\": it must be a full id, of 64 characters");
		}
		return this.problems.describe(ObservedRequests.context(request).caller(), id, limit);
	}

}
