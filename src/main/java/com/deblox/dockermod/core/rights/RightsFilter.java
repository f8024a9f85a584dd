package com.deblox.dockermod.core.rights;

import java.time.Duration;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import tools.jackson.databind.JsonNode;

/**
 * Enforces the rights of each caller. All requests pass it at their host, those of this
 * node and those of peers, so no front end can forget a check.
 */
public final class RightsFilter implements EngineFilter {

	private static final String CREATE = "POST /containers/create";

	private static final String CONNECT = "POST /networks/{id}/connect";

	private final NodeName self;

	private final VerifiedOwners owners;

	private final ImageOwners images;

	private final HostPorts ports;

	private final UsersProperties settings;

	private final LargeAnswers largeAnswers;

	private final UserRequestLimit load;

	/** For {@link UserEvents}. */
	private final Map<String, String> ownersOfRemoved = UserEvents.memory();

	RightsFilter(NodeName self, VerifiedOwners owners, ImageOwners images, HostPorts ports, UsersProperties settings,
			UserRequestLimit load) {
		this.self = self;
		this.owners = owners;
		this.images = images;
		this.ports = ports;
		this.settings = settings;
		this.load = load;
		this.largeAnswers = new LargeAnswers(self);
	}

	@Override
	public boolean concerns(Operation operation) {
		return true;
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		Caller.Role role = request.caller().role();
		String operation = request.operation().name();
		if (role == Caller.Role.ADMIN && !operation.equals(CREATE) && !operation.equals(CONNECT)) {
			return next.execute(request);
		}
		UserObjects objects = new UserObjects(next, this.self, this.owners);
		VisibleImages visible = new VisibleImages(objects, this.images);
		UserEvents events = new UserEvents(objects, visible, this.ownersOfRemoved);
		return switch (role) {
			case ADMIN -> operation.equals(CREATE) ? new AdminRequests(objects, request).create()
					: new AdminRequests(objects, request).connect();
			case USER -> answer(new UserEngine(objects, events, visible, this.ports, this.settings), request);
			case VIEWER -> answer(new ViewerEngine(objects, events, visible), request);
			case READER -> answer(new ReaderEngine(objects, new ViewerEngine(objects, events, visible)), request);
		};
	}

	/**
	 * Refuses a request as the daemon would. A failure instead would mean that this host
	 * was not asked, and that it may have what the client looks for.
	 */
	private EngineResponse answer(Engine engine, EngineRequest sent) {
		// a list is read as a whole to select its rows, and so has the limits of a call
		EngineRequest request = sent.operation().isContainerList() ? sent.withStreaming(null) : sent;
		Runnable release = this.load.begin(request);
		EngineResponse response = null;
		try {
			response = this.largeAnswers.execute(engine, request);
			return (response.bodyInMemory() != null) ? response : UserRequestLimit.untilClosed(response, release);
		}
		catch (EngineException ex) {
			return switch (ex.errorCode()) {
				case BAD_REQUEST, FORBIDDEN, NOT_FOUND, CONFLICT, TOO_LARGE ->
					EngineResponse.error(this.self, ex.errorCode().status(), ex.getMessage());
				default -> throw ex;
			};
		}
		finally {
			if (response == null || response.bodyInMemory() != null) {
				release.run();
			}
		}
	}

	/**
	 * Refuses what this host would refuse in a user's new container.
	 * @param hostConfig a part of its host configuration, which names no container and no
	 * network
	 */
	public void preview(JsonNode hostConfig, RequestContext context) {
		Engine none = (request) -> EngineResponse.error(this.self, ErrorCode.NOT_FOUND.status(), "This is a preview");
		new ContainerSpec(new UserObjects(none, this.self, this.owners), this.ports, this.settings,
				EngineRequest.of("POST", DockerPath.of("containers", "create"), context, Deadline.in(Duration.ZERO)))
			.check(hostConfig);
	}

	/** Refuses what this host would refuse in a user's new volume. */
	public void previewVolume(JsonNode spec, Caller user) {
		UserVolumes.allowed(spec, user.defaultOwner());
	}

	/** Refuses what this host would refuse in a user's new network. */
	public void previewNetwork(JsonNode spec, Caller user) {
		UserNetworks.allowed(spec, user.defaultOwner());
	}

	/**
	 * Refuses what this host would refuse in a command that a user runs in a container.
	 */
	public void previewExec(JsonNode spec) {
		ContainerSpec.exec(spec);
	}

}
