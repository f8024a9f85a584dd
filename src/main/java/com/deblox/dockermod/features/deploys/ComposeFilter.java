package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Answers the requests for the compose projects of this host, and for those whose home is
 * unavailable. Only nodes send them.
 */
public final class ComposeFilter implements EngineFilter {

	private final NodeName self;

	private final RoleRights rights;

	/** Resolved lazily: the projects use the cluster, which uses this filter. */
	private final Supplier<Services> services;

	private final PermitPool followers = new PermitPool(null, "Too many clients follow runs of compose on this host",
			200, 20);

	ComposeFilter(NodeName self, RoleRights rights, Supplier<Services> services) {
		this.self = self;
		this.rights = rights;
		this.services = services;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /host/compose/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		RequestContext context = request.context();
		this.rights.checkUse(context, Projects.USE);
		ProjectId project = ProjectId.of(String.valueOf(request.path().parameter("project")), request.caller(),
				Objects.requireNonNullElse(request.path().parameter("home"), this.self.value()));
		String turn = request.path().parameter("turn");
		Services services = this.services.get();
		LocalProjects projects = services.projects();
		Deployer deployer = services.deployer();
		Supplier<DeployOrder> apply = () -> services.orders()
			.apply(project, ProjectDraft.read(request.body()), Map.of(), context);
		Supplier<DeployOrder> deploy = () -> services.orders().deploy(project, request.body(), context);
		// choose it now, as the preview did, because a run first ends an interrupted
		// deploy
		String named = request.path().parameter("to");
		String to = (named != null) ? named : services.orders().findPrevious(project);
		Supplier<DeployOrder> rollback = () -> services.orders()
			.rollback(project, (named != null) ? named : deployer.findUpdated(project, context).orElse(to),
					request.body(), context);
		try {
			return new NodeEndpoint(this.self).onIoError("could not run compose")
				.verb(ComposeVerb.OPEN.word(),
						() -> json(this.self, projects.open(project, request.path().values("file"), context)))
				.verb(ComposeVerb.PREVIEW_APPLY.word(),
						() -> json(this.self, deployer.check(project, apply.get(), context)))
				.verb(ComposeVerb.APPLY.word(),
						() -> lines(context,
								() -> deployer.start(project, ProjectChange.Kind.DEPLOY, turn, apply, context)))
				.verb(ComposeVerb.PREVIEW_DEPLOY.word(),
						() -> json(this.self, deployer.check(project, deploy.get(), context)))
				.verb(ComposeVerb.DEPLOY.word(),
						() -> lines(context,
								() -> deployer.start(project, ProjectChange.Kind.DEPLOY, turn, deploy, context)))
				.verb(ComposeVerb.PREVIEW_ROLLBACK.word(),
						() -> json(this.self, deployer.check(project, rollback.get(), context)))
				.verb(ComposeVerb.ROLLBACK.word(),
						() -> lines(context,
								() -> deployer.start(project, ProjectChange.Kind.ROLLBACK, turn, rollback, context)))
				.verb(ComposeVerb.HOOKS.word(), () -> json(this.self, projects.hooks(project, context)))
				.verb(ComposeVerb.DOWN.word(), () -> lines(context, () -> {
					RunOutput removal = projects.down(project, context);
					deployer.closeFailures(project);
					return removal;
				}))
				.verb(ComposeVerb.PREVIEW_DOWN.word(), () -> json(this.self, projects.previewDown(project, context)))
				.verb(ComposeVerb.PROGRESS.word(), () -> lines(context, () -> projects.progress(project)))
				.answer(request);
		}
		catch (InvalidPathException ex) {
			throw BadRequests.badRequest(this.self + " cannot use the path " + BadRequests.shown(ex.getInput())
					+ ": start the node with LANG=C.UTF-8");
		}
	}

	static EngineResponse json(NodeName node, Object body) {
		return EngineResponse.json(node, body).withHeader("Cache-Control", "no-store");
	}

	/**
	 * Streams the output of a run. Takes the permit before the run starts, because a
	 * client that was refused afterwards would not know that its run goes on.
	 */
	private EngineResponse lines(RequestContext context, Run run) throws IOException, InterruptedException {
		PermitPool.Permit permit = this.followers.acquire(context.caller());
		try {
			return EngineResponse.ndjson(this.self, run.open().follow(), permit::close)
				.withHeader("X-Accel-Buffering", "no");
		}
		catch (IOException | InterruptedException | RuntimeException ex) {
			permit.close();
			throw ex;
		}
	}

	/** The beans that the filter resolves lazily. */
	record Services(LocalProjects projects, DeployOrders orders, Deployer deployer) {

	}

	/** Starts a run, or finds one. */
	@FunctionalInterface
	private interface Run {

		RunOutput open() throws IOException, InterruptedException;

	}

}
