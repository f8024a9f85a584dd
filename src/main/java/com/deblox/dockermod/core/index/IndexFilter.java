package com.deblox.dockermod.core.index;

import java.util.Set;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;

/**
 * Updates the index before the client has the response: for a new or removed volume or
 * network, and for a container that a request connects to a network. The daemon reports
 * other changes with events.
 */
public final class IndexFilter implements EngineFilter {

	private static final Set<String> CONNECTIONS = Set.of("POST /networks/{id}/connect",
			"POST /networks/{id}/disconnect");

	private final TrackerTrigger trigger;

	private final ResourcePublisher resources;

	IndexFilter(TrackerTrigger trigger, ResourcePublisher resources) {
		this.trigger = trigger;
		this.resources = resources;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.isBelow("volumes", "networks") && !operation.method().equals("GET");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		EngineResponse response = next.execute(request);
		if (response.isError()) {
			return response;
		}
		if (CONNECTIONS.contains(request.operation().name())) {
			this.trigger.changed(DockerFormat.readLeniently(request.body()).path("Container").asString(""));
		}
		else {
			this.resources.publish();
		}
		return response;
	}

}
