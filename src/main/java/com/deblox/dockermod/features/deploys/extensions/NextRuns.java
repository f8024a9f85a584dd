package com.deblox.dockermod.features.deploys.extensions;

import java.util.List;

import com.deblox.dockermod.core.projects.ProjectId;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Tells when the scheduled services of a project run next. */
public interface NextRuns {

	List<Next> of(ProjectId project);

	/**
	 * A schedule, as clients read it.
	 *
	 * @param next {@code null} while the project is stopped
	 * @param waitsFor what keeps a due run from starting
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Next(String service, String schedule, String timezone, @Nullable String next, @Nullable String waitsFor) {
	}

}
