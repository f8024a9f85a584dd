package com.deblox.dockermod.features.deploys.checks;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.history.DeployReport;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Finds the active projects whose last deploy has found {@link PresentDangers} that
 * nobody has accepted. It answers from memory.
 */
public record UnacceptedDangers(DeployHistory history, ProjectDirectory directory) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		return this.history.all()
			.filter((deploy) -> dangersOf(deploy).findAny().isPresent())
			.map(Deploy::project)
			.distinct()
			.flatMap((project) -> this.history.of(project).stream().limit(1))
			.filter((last) -> dangersOf(last).findAny().isPresent() && this.directory.get(last.project()).isActive())
			.map(UnacceptedDangers::describe)
			.toList();
	}

	private static Stream<DeployReport.Finding> dangersOf(Deploy deploy) {
		return deploy.described().findings().stream().filter((finding) -> !finding.accepted());
	}

	/** Only the owner sees the texts, which quote the files. */
	private static Problem describe(Deploy last) {
		ProjectId project = last.project();
		return Problem.of(Problem.Kind.UNSAFE_PROJECT, project.home(), project.name() + " on " + project.node(),
				project.owner(), Instant.ofEpochMilli(last.began()),
				"fix what 'dockermod history -p " + project.projectName().asArguments() + " " + last.number()
						+ "' lists, or deploy with --accept "
						+ dangersOf(last).map(DeployReport.Finding::kind).distinct().collect(Collectors.joining(",")),
				dangersOf(last).map(DeployReport.Finding::text).collect(Collectors.joining("\n")));
	}

}
