package com.deblox.dockermod.features.deploys.history;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/** Finds the projects whose last deploy has failed. It answers from memory. */
public final class FailedDeploys implements ProblemSource {

	private final DeployHistory history;

	FailedDeploys(DeployHistory history) {
		this.history = history;
	}

	@Override
	public List<Problem> problems() {
		return this.history.withFailed()
			.filter((deploy) -> deploy.failure() != null)
			.map(Deploy::project)
			.distinct()
			.flatMap((project) -> this.history.findOpenFailure(project).stream())
			.flatMap((last) -> Stream.ofNullable(last.failure()).map((failure) -> describe(last, failure)))
			.toList();
	}

	private static Problem describe(Deploy deploy, DeployReport.Failure failure) {
		ProjectId project = deploy.project();
		return Problem.of(Problem.Kind.DEPLOY_FAILED, project.home(), project.name() + " on " + project.node(),
				project.owner(), Instant.ofEpochMilli(deploy.began()),
				"'dockermod history -p " + project.projectName().asArguments() + " " + deploy.number()
						+ "' says why, and which version runs",
				failure.error());
	}

}
