package com.deblox.dockermod.features.deploys.rollout;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The image that a deploy has planned for a service. Its containers get that one, whoever
 * builds or pulls the same tag meanwhile.
 *
 * @param hasTagMoved whether its name means another image by now
 */
record PlannedImage(ImageDetails details, BooleanSupplier hasTagMoved) {

	static PlannedImage of(DeployRun run, String name, DeployImages images) {
		ImageDetails image = images.find(run.plan().goal().exactName(name), run.context());
		return new PlannedImage(image,
				() -> !image.isMissing() && !images.find(name, run.context()).id().equals(image.id()));
	}

	/**
	 * Creates a container. It names its image by the id only if the tag has moved,
	 * because people and updates need the tag.
	 */
	NodeResponse.Answered create(EngineRequest request, ObjectNode spec, Engine next) {
		if (!this.hasTagMoved.getAsBoolean()) {
			NodeResponse.Answered response = send(request, spec, next);
			String id = response.createdId();
			// a create takes long if its host needs a copy of the image
			if (id == null || !this.hasTagMoved.getAsBoolean()) {
				return response;
			}
			NodeResponse.Answered removal = NodeResponse.Answered.of(next.execute(EngineRequest.of("DELETE",
					DockerPath.of("containers", id), request.context(), Deadline.in(Duration.ofMinutes(1)))));
			if (removal.isError()) {
				return removal;
			}
		}
		spec.put("Image", this.details.id()).withObjectProperty("Labels").put(Labels.COMPOSE_IMAGE, this.details.id());
		return send(request, spec, next);
	}

	private static NodeResponse.Answered send(EngineRequest request, ObjectNode spec, Engine next) {
		return NodeResponse.Answered.of(next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec))));
	}

}
