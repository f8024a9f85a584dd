package com.deblox.dockermod.features.deploys;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;

/** Finds the projects whose last deploy has failed. It answers from memory. */
public final class FailedDeploys {

	private final DeployHistory history;

	FailedDeploys(DeployHistory history) {
		this.history = history;
	}

	public List<Failed> open() {
		return this.history.withFailed()
			.filter((deploy) -> deploy.failure() != null)
			.map(Deploy::project)
			.distinct()
			.flatMap((project) -> this.history.ended(project).stream().limit(1))
			.flatMap((last) -> Stream.ofNullable(last.failure())
				.filter(DeployReport.Failure::open)
				.map((failure) -> new Failed(last.project().name(), last.project().owner(),
						new NodeName(last.project().node()), last.number(), Instant.ofEpochMilli(last.began()),
						failure.error())))
			.toList();
	}

	/**
	 * The last deploy of a project.
	 *
	 * @param owner empty for the administrators
	 * @param error can quote a log, and so hold secrets
	 */
	public record Failed(String project, String owner, NodeName home, long number, Instant began, String error) {
	}

}
