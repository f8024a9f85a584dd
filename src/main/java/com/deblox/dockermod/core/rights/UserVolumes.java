package com.deblox.dockermod.core.rights;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes of this host as a user sees them.
 */
record UserVolumes(UserObjects objects, UserLists lists) {

	EngineResponse execute(EngineRequest request) {
		Engine engine = this.objects.engine();
		return switch (request.operation().name()) {
			case "GET /volumes" -> this.lists.volumes(request);
			case "POST /volumes/prune" ->
				engine.execute(UserObjects.onlyOf(UserObjects.pruned(request), request).write());
			case "POST /volumes/create" -> create(request);
			default -> {
				String name = request.path().segments().getLast();
				if (request.path().segments().size() > 2 || !this.objects.ownsVolume(name, request)) {
					throw UserRefusals.notFound("get " + name + ": no such volume");
				}
				yield engine.execute(request);
			}
		};
	}

	private EngineResponse create(EngineRequest request) {
		JsonNode sent = UserEngine.read(request);
		String owner = OwnerLabel.of(sent, request.caller());
		ObjectNode spec = allowed(sent, owner);
		spec.set("Labels", SpecSizes.checkLabels(OwnerLabel.write(spec.path("Labels"), owner)));
		// the daemon answers with the volume that has the name already
		return this.lists.change(this.objects.engine().execute(UserEngine.write(request, spec)), (volume) -> {
			if (!request.caller().owns(UserObjects.ownerIn(volume))) {
				throw EngineException.nameTaken("volume", new VolumeDetails(volume).exactName());
			}
		});
	}

	/** Refuses what no user may ask of a new volume. */
	static ObjectNode allowed(JsonNode sent, String owner) {
		return new AllowedFields()
			.with(AllowedFields.text((name, path) -> name.isEmpty() ? name : UserObjects.checkName(name)), "Name")
			.with(AllowedFields.oneOf("", "local"), "Driver")
			.with((labels, path) -> OwnerLabel.write(labels, owner), "Labels")
			.write(sent, "");
	}

}
