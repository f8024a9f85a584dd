package com.deblox.dockermod.features.problems;

import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;

/**
 * Notices that a container could not start. Its daemon has no event for that.
 */
public final class FailedStarts implements EngineFilter {

	private static final String CREATE = "POST /containers/create";

	private static final Set<String> STARTS = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart");

	private final ContainerIndex index;

	private final ContainerWatch watch;

	FailedStarts(ContainerIndex index, ContainerWatch watch) {
		this.index = index;
		this.watch = watch;
	}

	@Override
	public boolean concerns(Operation operation) {
		return STARTS.contains(operation.name()) || CREATE.equals(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		return CREATE.equals(request.operation().name()) ? create(request, next) : start(request, next);
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		NodeResponse.Answered created = NodeResponse.Answered.of(next.execute(request));
		String id = created.createdId();
		if (id != null) {
			this.watch.created(id);
		}
		return created.toResponse();
	}

	private EngineResponse start(EngineRequest request, Engine next) {
		boolean hasStarted = false;
		try {
			EngineResponse response = next.execute(request);
			hasStarted = !response.isError();
			return response;
		}
		finally {
			if (!hasStarted) {
				this.watch.startFailed(this.index.find(request.path().containerReference(), 1, Caller.NODE)
					.stream()
					.map(ContainerEntry::id)
					.toList());
			}
		}
	}

}
