package com.deblox.dockermod.features.git;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.placement.ComposeProject;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pauses a followed project once the compose of a client has created one of its replicas.
 * A {@code docker compose up} that is refused or changes nothing pauses nothing.
 */
public final class ComposeUpPause implements EngineFilter {

	private final Precedence precedence;

	private final Locations locations;

	ComposeUpPause(Precedence precedence, Locations locations) {
		this.precedence = precedence;
		this.locations = locations;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (request.header(DeployInputs.HEADER) != null || this.precedence.store().all().isEmpty()
				|| !(DockerFormat.readLeniently(request.body()) instanceof ObjectNode spec)
				|| !ComposeProject.isNewReplica(new CreateRequest(spec))) {
			return next.execute(request);
		}
		this.locations.nameOwner(spec, request.caller());
		ProjectName name = ProjectName.ofKey(ComposeProject.of(spec, request.caller()));
		EngineResponse response = next.execute(request);
		Followed followed = this.precedence.store().find(name).orElse(null);
		return (followed == null || response.isError()) ? response
				: DockerFormat.withWarnings(response, pause(followed.source().project(), request));
	}

	private List<String> pause(ProjectId project, EngineRequest request) {
		List<String> warnings = new ArrayList<>();
		try {
			this.precedence.begins(new ProjectChanges.Change(project, ProjectChanges.Kind.DEPLOY, request.caller(),
					request.caller().name(), ""), warnings::add);
		}
		catch (EngineException ex) {
			// the container exists, so compose must get its id
			warnings.add(String.valueOf(ex.getMessage()));
		}
		return warnings;
	}

}
