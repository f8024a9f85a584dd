package com.deblox.dockermod.features.builds;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.core.images.ImageTagFilter;
import com.deblox.dockermod.core.rights.UserImageNames;

/**
 * Runs the builds of users in their builders on this host. It comes before the rights
 * check, which refuses these requests for all but administrators: so nothing of a user's
 * build can reach the daemon's own BuildKit, which knows no users.
 */
public final class BuildsFilter implements EngineFilter {

	/** With this parameter, {@link #PREPARE} starts nothing, and answers 404 instead. */
	static final String IF_RUNNING = "if-running";

	/**
	 * Starts the user's builder. For an administrator, it only tests one, and answers
	 * with the findings.
	 */
	static final DockerPath PREPARE = DockerPath.of("host", "builder");

	private static final String PREPARES = "POST /host/builder";

	private static final Set<String> BUILDS = Set.of("POST /build", "POST /session", "POST /grpc");

	private final NodeName self;

	private final UserImageNames names;

	private final Builders builders;

	private final BuildersProperties settings;

	private final BuildKitRelay relay;

	BuildsFilter(NodeName self, UserImageNames names, Builders builders, BuildersProperties settings,
			ImageTagFilter tags) {
		this.self = self;
		this.names = names;
		this.builders = builders;
		this.settings = settings;
		this.relay = new BuildKitRelay(self, names, settings.buildTime(), tags::pushed);
	}

	@Override
	public boolean concerns(Operation operation) {
		return BUILDS.contains(operation.name()) || operation.name().equals(PREPARES);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		boolean prepares = request.operation().name().equals(PREPARES);
		if (request.caller().role() != Caller.Role.USER && !(prepares && request.caller().isAdmin())) {
			return next.execute(request);
		}
		if (!this.names.areBuildsAllowed()) {
			return EngineResponse.error(this.self, 403, "its setting dockermod.users.builds is not true");
		}
		BuildHost host = BuildHost.of(this.self, next);
		try {
			return prepares ? prepare(request, host) : build(request, host);
		}
		catch (EngineException ex) {
			return EngineResponse.error(this.self, ex.errorCode().status(), ex.getMessage());
		}
	}

	private EngineResponse prepare(EngineRequest request, BuildHost host) {
		Caller caller = request.caller();
		if (request.flag(IF_RUNNING) && !this.builders.runsFor(caller)) {
			return EngineResponse.error(this.self, 404, "No builder runs");
		}
		if (caller.isAdmin()) {
			return EngineResponse.json(this.self, this.builders.tryOut(host).stream().map(Finding::json).toList());
		}
		this.builders.of(caller, host);
		return EngineResponse.of(this.self, 204, Map.of(), new byte[0]);
	}

	private EngineResponse build(EngineRequest request, BuildHost host) {
		Builder builder = this.builders.of(request.caller(), host);
		return switch (request.path().segments().getFirst()) {
			case "grpc" -> this.relay.control(builder, request.caller());
			case "session" -> this.relay.session(builder, request);
			default -> ClassicBuild.start(request, host, builder, this.names, this.settings);
		};
	}

}
