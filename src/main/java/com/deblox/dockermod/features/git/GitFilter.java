package com.deblox.dockermod.features.git;

import java.util.Objects;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.server.security.RoleRights;

/** Answers other nodes for the followed projects of this host. */
public final class GitFilter implements EngineFilter {

	private final NodeName self;

	private final RoleRights rights;

	/**
	 * Resolved lazily: the helpers use the engine of this host, which has this filter.
	 */
	private final Supplier<CheckTrigger> checks;

	GitFilter(NodeName self, RoleRights rights, Supplier<CheckTrigger> checks) {
		this.self = self;
		this.rights = rights;
		this.checks = checks;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /host/git/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		this.rights.checkAdministration(request.context(), "run git on a host");
		return new NodeEndpoint(this.self)
			.verb("prepare",
					() -> this.checks.get().prepare(GitAddress.parse(parameter(request, "url")), request.caller()))
			.verb("check", () -> check(request))
			.answer(request);
	}

	private EngineResponse check(EngineRequest request) {
		RunOutput output = this.checks.get()
			.checkNow(ProjectName.ofKey(parameter(request, "project")), CheckOptions.read(request.flag("again"),
					parameter(request, "accept"), parameter(request, "commit")), request.caller());
		return EngineResponse.ndjson(this.self, output.follow(), () -> {
		}).withHeader("X-Accel-Buffering", "no");
	}

	private static String parameter(EngineRequest request, String name) {
		return Objects.requireNonNullElse(request.path().parameter(name), "");
	}

}
