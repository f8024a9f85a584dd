package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.checks.DraftChecker;
import com.deblox.dockermod.features.deploys.files.DeployedFiles;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.deploys.request.DeployRequests;
import com.deblox.dockermod.features.deploys.rollout.DeployPulls;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.projectfiles.OpenedProject;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets another feature start a project of this host from the files that it has now. It
 * checks no role, so only administrators may reach it.
 */
public final class ProjectStarts {

	private final LocalProjects projects;

	private final DeployRequests requests;

	private final DraftChecker checker;

	private final DeployChecks checks;

	private final DeploySequence sequence;

	private final DeployedFiles files;

	private final DeployPulls pulls;

	private final Rollouts rollouts;

	private final PlaceClaims claims;

	ProjectStarts(LocalProjects projects, DeployRequests requests, DraftChecker checker, DeployChecks checks,
			DeploySequence sequence, DeployedFiles files, DeployPulls pulls, Rollouts rollouts, PlaceClaims claims) {
		this.projects = projects;
		this.requests = requests;
		this.checker = checker;
		this.checks = checks;
		this.sequence = sequence;
		this.files = files;
		this.pulls = pulls;
		this.rollouts = rollouts;
		this.claims = claims;
	}

	/** Refuses if this host has no compose. */
	public void checkInstalled() {
		this.projects.checkInstalled();
	}

	/** Lets compose read some files, with placeholders for some secrets. */
	public ObjectNode parse(ProjectId project, SavedProject saved, Map<String, Secret> secrets,
			RequestContext context) {
		return ComposeRuns
			.unchecked(() -> this.checker.parse(project, saved.layout(), saved.files(), secrets, context));
	}

	/**
	 * Deploys a project, and waits until its services run.
	 * @param images the images of the services in this run, whatever the files say
	 * @param warn gets the warnings of the check, such as of a variable without a value
	 * @throws EngineException if they do not
	 */
	public void start(ProjectId project, Map<String, String> images, RequestContext context, Consumer<String> warn) {
		DeployCall call = new DeployCall(project, new DeployCall.Given(read(project, images, context)), null, null,
				context);
		ComposeRuns.unchecked(() -> {
			this.checks.preview(call).warnings().forEach(warn);
			RunOutput output = this.sequence.start(call);
			output.await(ComposeRuns.LONGEST_WAIT);
			return output;
		});
	}

	/**
	 * Starts only some services of a project without containers, and lets the caller work
	 * on theirs. After a failure, the project has none again.
	 */
	public void startOnly(ProjectId project, Set<String> services, Map<String, String> images, RequestContext context,
			Consumer<List<ContainerSummary>> work) {
		RunOutput progress = new RunOutput(() -> {
		});
		progress.concealWith(this.checks.concealer(project));
		DeployRun run = ComposeRuns
			.unchecked(() -> this.checks.prepare(project, read(project, images, context), context, progress));
		// as in a deploy, or a setting that places projects by load would choose another
		// home
		this.claims.claim(PlaceClaims.Kind.PROJECT, project.name(), new NodeName(project.node()), context);
		try {
			this.claims.extend(PlaceClaims.Kind.PROJECT, project.name(), ComposeCalls.LIMIT);
			startOnly(run, services, work);
		}
		finally {
			this.claims.release(PlaceClaims.Kind.PROJECT, project.name());
		}
	}

	private void startOnly(DeployRun run, Set<String> services, Consumer<List<ContainerSummary>> work) {
		Set<String> unknown = new TreeSet<>(services);
		unknown.removeAll(run.model().services().keySet());
		if (!unknown.isEmpty()) {
			throw new DeployFailure("The compose files do not start the service " + String.join(", ", unknown));
		}
		if (!run.plan().findings().objections().isEmpty()) {
			throw new DeployFailure(String.join(" ", run.plan().findings().objections()));
		}
		this.files.save(run.plan(), run.context(), run.progress()::print);
		this.pulls.pull(run);
		this.rollouts.partialStart(run).run(services, work);
	}

	private DeployRequest read(ProjectId project, Map<String, String> images, RequestContext context) {
		OpenedProject opened = this.projects.open(project, List.of(), context);
		return this.requests.apply(project, ProjectDraft.unchanged(opened), images, context);
	}

}
