package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.PermitPool;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Answers the requests for the compose projects of this host. Only nodes send them.
 */
public final class ComposeFilter implements EngineFilter {

	private final NodeName self;

	private final RoleRights rights;

	/** Resolved lazily: the projects use the cluster, which uses this filter. */
	private final Supplier<LocalProjects> projects;

	private final PermitPool followers = new PermitPool(null, "Too many clients follow runs of compose on this host",
			200, 20);

	ComposeFilter(NodeName self, RoleRights rights, Supplier<LocalProjects> projects) {
		this.self = self;
		this.rights = rights;
		this.projects = projects;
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
				this.self.value());
		LocalProjects projects = this.projects.get();
		try {
			return new NodeEndpoint(this.self).onIoError("could not run compose")
				.verb("open", () -> json(this.self, projects.open(project, request.path().values("file"), context)))
				.verb("check",
						() -> json(this.self, projects.check(project, ProjectDraft.read(request.body()), context)))
				.verb("up",
						() -> lines(context,
								() -> projects.up(project, ProjectDraft.read(request.body()), Map.of(), context)))
				.verb(ProjectHooks.VERB, () -> json(this.self, projects.hooks(project, context)))
				.verb("down", () -> lines(context, () -> projects.down(project, context)))
				.verb("preview-down", () -> json(this.self, projects.previewDown(project, context)))
				.verb("progress", () -> lines(context, () -> projects.progress(project)))
				// see FileVolume.PROBE
				.verb("mounts", () -> json(this.self, Map.of()))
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

	/** Takes the permit first, because a client must learn of a run that has started. */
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

	/** Starts a run, or finds one. */
	@FunctionalInterface
	private interface Run {

		RunOutput open() throws IOException, InterruptedException;

	}

}
