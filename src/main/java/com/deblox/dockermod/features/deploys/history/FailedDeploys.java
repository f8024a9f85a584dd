package com.deblox.dockermod.features.deploys.history;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/** Finds the projects whose last deploy has failed. It answers from memory. */
public final class FailedDeploys implements ProblemSource {

	private final DeployHistory history;

	private final FollowedBranches branches;

	FailedDeploys(DeployHistory history, FollowedBranches branches) {
		this.branches = branches;
		this.history = history;
	}

	@Override
	public List<Problem> problems() {
		return this.history.withFailed()
			.filter((deploy) -> deploy.failure() != null)
			.map(Deploy::project)
			.distinct()
			.flatMap((project) -> this.history.findOpenFailure(project).stream())
			.filter((last) -> !isReportedByBranch(last))
			.flatMap((last) -> Stream.ofNullable(last.failure()).map((failure) -> describe(last, failure)))
			.toList();
	}

	/** A failed push is one problem, which is that of its branch. */
	private boolean isReportedByBranch(Deploy failed) {
		return !failed.described().commit().isEmpty() && this.branches.find(failed.project().projectName())
			.filter((branch) -> branch.isFailing() && branch.pusher().equals(failed.by()))
			.isPresent();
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
