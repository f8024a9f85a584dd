package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.features.deploys.request.CallReader;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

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
		NodeEndpoint endpoint = new NodeEndpoint(this.self).onIoError("could not run compose");
		for (ComposeVerb verb : ComposeVerb.values()) {
			endpoint.verb(verb.word(), () -> answer(verb, project, request));
		}
		try {
			return endpoint.answer(request);
		}
		catch (InvalidPathException ex) {
			throw BadRequests.badRequest(this.self + " cannot use the path " + BadRequests.shown(ex.getInput())
					+ ": start the node with LANG=C.UTF-8");
		}
	}

	private EngineResponse answer(ComposeVerb verb, ProjectId project, EngineRequest request)
			throws IOException, InterruptedException {
		RequestContext context = request.context();
		Services services = this.services.get();
		LocalProjects projects = services.projects();
		return switch (verb) {
			case OPEN -> json(projects.open(project, request.path().values("file"), context));
			case PREVIEW_APPLY, PREVIEW_DEPLOY, PREVIEW_ROLLBACK, PREVIEW_RESTART ->
				json(services.checks().preview(callOf(verb, project, request)));
			case APPLY, DEPLOY, ROLLBACK, RESTART ->
				lines(context, () -> services.sequence().start(callOf(verb, project, request)));
			case FAILED_BUILD -> {
				services.sequence().noteFailedBuild(callOf(verb, project, request));
				yield json(Map.of());
			}
			case PREVIEW_DOWN -> json(projects.previewDown(project, context));
			case DOWN -> lines(context, () -> projects.down(project, context));
			case PREVIEW_PURGE ->
				json(services.purge().preview(project, PurgeSequence.Request.of(request.path()), context));
			case PURGE -> lines(context,
					() -> services.purge().start(project, PurgeSequence.Request.of(request.path()), context));
			case PROGRESS -> lines(context, () -> projects.progress(project));
			case ONE_OFF, TASK, PREVIEW_TASK -> services.oneOffs().answer(verb, project, request);
			case HOOKS -> json(projects.hooks(project, context));
		};
	}

	private DeployCall callOf(ComposeVerb verb, ProjectId project, EngineRequest request) {
		DeployCall.Source source = switch (verb) {
			case APPLY, PREVIEW_APPLY -> new DeployCall.Edited();
			case ROLLBACK, PREVIEW_ROLLBACK ->
				this.services.get().reader().chooseRollback(project, request.path().parameter("to"));
			case RESTART, PREVIEW_RESTART -> new DeployCall.Current();
			default -> new DeployCall.Uploaded();
		};
		return new DeployCall(project, source, request.body(), request.path().parameter("turn"), authorOf(request),
				request.context());
	}

	/**
	 * A personal token has a verified name, and its user may put no other one beside it.
	 */
	private static @Nullable String authorOf(EngineRequest request) {
		String administrator = request.path().parameter("administrator");
		if (administrator != null) {
			return "administrator " + administrator;
		}
		return List.of(Caller.TOKEN.name(), Caller.LOCAL.name()).contains(request.caller().name())
				? request.path().parameter("author") : null;
	}

	private EngineResponse json(Object body) {
		return Projects.uncached(this.self, body);
	}

	/**
	 * Streams the output of a run. Takes the permit before the run starts, because a
	 * client that was refused afterwards would not know that its run goes on.
	 */
	private EngineResponse lines(RequestContext context, ComposeRuns.ComposeWork<RunOutput> output)
			throws IOException, InterruptedException {
		PermitPool.Permit permit = this.followers.acquire(context.caller());
		try {
			return EngineResponse.ndjson(this.self, output.run().follow(), permit::close)
				.withHeader("X-Accel-Buffering", "no");
		}
		catch (IOException | InterruptedException | RuntimeException ex) {
			permit.close();
			throw ex;
		}
	}

	/** The beans that the filter resolves lazily. */
	record Services(LocalProjects projects, PurgeSequence purge, CallReader reader, DeployChecks checks,
			DeploySequence sequence, OneOffs oneOffs) {

	}

}
