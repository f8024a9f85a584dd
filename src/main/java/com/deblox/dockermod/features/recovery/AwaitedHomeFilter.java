package com.deblox.dockermod.features.recovery;

import java.util.Optional;
import java.util.Set;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.placement.ComposeProject;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Labels a new container like the survivors of its project, as long as that project waits
 * for the data of its lost home. The index gives all of them the heir. With the heir in
 * its label, the container would be a second project once the home returns.
 */
public record AwaitedHomeFilter(LostParts parts, ProjectDirectory directory, Holds holds,
		Nodes nodes) implements EngineFilter {

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (this.parts.open().findAny().isPresent()
				&& DockerFormat.readLeniently(request.body()) instanceof ObjectNode spec) {
			Optional<NodeName> awaited = findAwaited(ProjectName.ofKey(ComposeProject.of(spec, request.caller())),
					new CreateRequest(spec).label(Labels.HOME));
			if (awaited.isPresent()) {
				spec.withObjectProperty("Labels").put(Labels.HOME, awaited.get().value());
				return next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
			}
		}
		return next.execute(request);
	}

	/** A restore and a move each give the project another home for good. */
	private Optional<NodeName> findAwaited(ProjectName project, String label) {
		if (project.name().isEmpty() || !NodeName.isValid(label)
				|| this.holds.isRestoring(project.owner(), project.name())) {
			return Optional.empty();
		}
		NodeName heir = new NodeName(label);
		return this.parts.missedBy(project, heir)
			.filter((part) -> part.home() && part.state() == LostPart.State.AWAITED && !part.survivors().isEmpty())
			.map((part) -> new NodeName(part.node()))
			.filter((home) -> this.nodes.isGone(home) && this.directory.homesOfData(project).equals(Set.of(heir)))
			.findFirst();
	}

}
