package com.deblox.dockermod.features.deploys.request;

import java.util.Map;
import java.util.Optional;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import org.jspecify.annotations.Nullable;

/** Finds the version that a {@link DeployCall} means. */
public record CallReader(DeployRequests requests, DeployHistory history, ProjectContainers containers) {

	/**
	 * Chooses the deploy to which a rollback returns. It does so before the run, which
	 * first ends an interrupted deploy, and could then choose another one than the
	 * preview.
	 * @param to the number that the client has named, or {@code null}
	 */
	public DeployCall.Source chooseRollback(ProjectId project, @Nullable String to) {
		return (to != null) ? new DeployCall.Earlier(to) : new DeployCall.Previous(this.requests.findPrevious(project));
	}

	public DeployRequest read(DeployCall call) {
		ProjectId project = call.project();
		RequestContext context = call.context();
		return switch (call.source()) {
			case DeployCall.Edited() -> this.requests.apply(project, ProjectDraft.read(call.body()), Map.of(), context);
			case DeployCall.Uploaded() -> this.requests.deploy(project, call.body(), context);
			case DeployCall.Earlier earlier -> this.requests.rollback(project, earlier.number(), call.body(), context);
			case DeployCall.Previous previous -> this.requests.rollback(project,
					findUpdated(project, context).orElse(previous.number()), call.body(), context);
			case DeployCall.Current() -> this.requests.restart(project, call.body(), context);
			case DeployCall.Given given -> given.request();
		};
	}

	/**
	 * Returns the number of the last deploy, if an update has changed its containers
	 * since.
	 */
	private Optional<String> findUpdated(ProjectId project, RequestContext context) {
		return this.history.of(project)
			.stream()
			.findFirst()
			.filter((last) -> ProjectContainers.rowsOf(this.containers.list(project, context))
				.stream()
				.anyMatch((row) -> {
					Deploy.Image had = last.images().get(row.label(Labels.SERVICE));
					return had != null && (row.hasLabel(Labels.EDITED)
							|| (row.hasLabel(Labels.REPLACES) && !row.imageId().equals(had.id())));
				}))
			.map((last) -> String.valueOf(last.number()));
	}

}
