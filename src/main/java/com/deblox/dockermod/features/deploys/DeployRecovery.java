package com.deblox.dockermod.features.deploys;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.core.holds.Journals;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.deploys.settlement.DeploySettlement;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the deploys that this node has run, and those of its projects whose node is gone.
 */
record DeployRecovery(DeployHistory history, DeployHolds holds, ComposeRuns runs, DeploySettlement settlement,
		WholeDeploys wholeDeploys, DeployChecks checks, ProjectStore store,
		ProjectContainers containers) implements Journals {

	private static final Logger logger = LoggerFactory.getLogger(DeployRecovery.class);

	@Override
	public boolean covers(ProjectChange.Kind kind) {
		return kind.definesProject();
	}

	@Override
	public boolean hasAny() {
		return this.history.unfinished().stream().anyMatch(this.holds::isOwn);
	}

	@Override
	public List<Unfinished> read() {
		Map<ProjectId, Unfinished> projects = new HashMap<>();
		this.history.unfinished()
			.stream()
			.filter(this.holds::isOwn)
			.forEach((deploy) -> projects.put(deploy.project(),
					new Unfinished(this.holds.changeOf(deploy), (hold) -> end(deploy.project()))));
		return List.copyOf(projects.values());
	}

	private void end(ProjectId project) {
		RunOutput progress = new RunOutput(() -> {
		});
		progress.concealWith(this.checks.concealer(project));
		if (this.runs.last(project) == null) {
			logger.info("A deploy of {} was interrupted, and this node ends it", project.name());
			this.runs.remember(project, progress);
		}
		RuntimeException failure = null;
		for (Deploy deploy : this.history.unfinished(project).stream().filter(this.holds::isOwn).toList()) {
			try {
				end(deploy, progress);
			}
			catch (RuntimeException ex) {
				failure = ex;
			}
		}
		progress.end(failure);
		if (failure != null && this.history.unfinished(project).stream().anyMatch(this.holds::isOwn)) {
			throw progress.conceal(failure);
		}
	}

	/** Returns the stored files of a project, if they are still those of a deploy. */
	private @Nullable StoredProject findFiles(Deploy deploy) {
		StoredProject stored = this.store.find(deploy.project());
		return (stored != null && this.history.lastNumber(deploy.project()) == deploy.number()
				&& stored.files().entrySet().containsAll(deploy.files().entrySet())) ? stored : null;
	}

	/** Throws unless the deploy has succeeded, and is over. */
	private void end(Deploy deploy, RunOutput progress) {
		Deploy.Whole whole = Objects.requireNonNull(deploy.journal()).whole();
		if (whole != null) {
			repeat(deploy, whole, progress);
			return;
		}
		StoredProject stored = findFiles(deploy);
		if (stored != null && deploy.state() == Deploy.State.DONE) {
			this.store.confirm(deploy.project(), stored.files(), stored.mountedFiles());
		}
		DeploySettlement.Outcome outcome = this.settlement.recover(deploy, RequestContext.ofNode(), progress);
		if (!outcome.faults().isEmpty()) {
			throw new DeployFailure("It is not complete, because of " + outcome.faults().getFirst()
					+ ". Fix that, or deploy the project again");
		}
		if (deploy.state() != Deploy.State.DONE) {
			throw new DeployFailure("The deploy was interrupted, and is rolled back: deploy the project again");
		}
	}

	/**
	 * Repeats a deploy without a rollback, unless somebody has changed or removed the
	 * project since.
	 */
	private void repeat(Deploy deploy, Deploy.Whole whole, RunOutput progress) {
		Deploy.Journal journal = Objects.requireNonNull(deploy.journal());
		RequestContext context = journal.context(RequestId.random());
		ProjectId project = deploy.project();
		StoredProject stored = findFiles(deploy);
		List<ContainerSummary> rows = ProjectContainers.rowsOf(this.containers.list(project, context));
		if (stored == null || rows.isEmpty()

				|| rows.stream().anyMatch((row) -> !journal.hasCreated(row) && !whole.before().contains(row.id()))) {
			this.history.amend(deploy.failed());
			throw new DeployFailure("The deploy was interrupted: deploy the project again");
		}
		DeployRequest request = DeployRequest.repeat(deploy, stored.files(), whole.pinned());
		this.wholeDeploys.repeat(ComposeRuns.unchecked(() -> this.checks.prepare(project, request, context, progress)),
				deploy);
	}

}
