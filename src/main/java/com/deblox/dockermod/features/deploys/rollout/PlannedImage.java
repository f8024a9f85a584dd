package com.deblox.dockermod.features.deploys.rollout;

import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.OomScore;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The image that a deploy has planned for a service. Its containers get that one, whoever
 * builds or pulls the same tag meanwhile.
 *
 * @param hasTagMoved whether its name means another image by now
 * @param isKept whether the service keeps this image for the sake of its data
 * @param isInit whether it is an init service, which dies first if the memory ends
 * @param client reaches the new containers
 */
record PlannedImage(ImageDetails details, BooleanSupplier hasTagMoved, boolean isKept, boolean isInit,
		EngineClient client) {

	static PlannedImage of(DeployRun run, String service, ImageDetails image, DeployImages images,
			ProjectContainers containers) {
		String name = run.model().imageOf(service);
		return new PlannedImage(image,
				() -> !image.isMissing() && !images.find(name, run.context()).id().equals(image.id()),
				run.plan().goal().keptImages().containsKey(service), run.isInitService(service),
				containers.client(run.context()));
	}

	/**
	 * Creates a container. It names its image by the id only if the tag has moved,
	 * because people and updates need the tag.
	 * @param next answers only the request for a create
	 */
	NodeResponse.Answered create(EngineRequest request, ObjectNode spec, Engine next) {
		if (this.isInit) {
			OomScore.dieFirstByDefault(spec);
		}
		if (!this.hasTagMoved.getAsBoolean()) {
			NodeResponse.Answered response = send(request, spec, next);
			String id = response.createdId();
			// a create takes long if its host needs a copy of the image
			if (id == null || !(this.hasTagMoved.getAsBoolean() || (this.isKept && hasOtherImage(id)))) {
				return response;
			}
			try {
				this.client.remove(id);
			}
			catch (DaemonError ex) {
				throw new EngineException(ErrorCode.CONFLICT, response.node(), ex.getMessage(), ex);
			}
		}
		spec.put("Image", this.details.id()).withObjectProperty("Labels").put(Labels.COMPOSE_IMAGE, this.details.id());
		return send(request, spec, next);
	}

	/** Somebody can have pulled the tag directly at the daemon of its host. */
	private boolean hasOtherImage(String id) {
		return !this.details.isMissing() && !this.details.hasId(this.client.inspect(id).imageId());
	}

	private static NodeResponse.Answered send(EngineRequest request, ObjectNode spec, Engine next) {
		return NodeResponse.Answered.of(next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec))));
	}

}
