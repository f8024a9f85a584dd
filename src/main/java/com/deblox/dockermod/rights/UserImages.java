package com.deblox.dockermod.rights;

import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.Engine;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.EngineRequest;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.ImageReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The images of this host as a user sees them, and the registries that the user may use.
 *
 * @param objects finds the objects of a user
 * @param lists hides the containers that use an image
 * @param local tells which images a registry must not replace
 * @param settings names the registries
 */
record UserImages(UserObjects objects, UserLists lists, LocalImages local, UsersProperties settings) {

	EngineResponse execute(EngineRequest request) {
		Engine engine = this.objects.engine();
		return switch (request.operation().name()) {
			case "GET /images/json" -> this.lists.images(request);
			case "GET /images/**/json" -> this.lists.change(engine.execute(request), UserLists::hideUse);
			case "POST /images/create" -> engine.execute(pull(request));
			case "POST /auth" -> engine.execute(login(request));
			default -> engine.execute(request);
		};
	}

	private EngineRequest login(EngineRequest request) {
		ObjectNode login = new Fields()
			.with(Fields.TEXT, "username", "password", "email", "auth", "identitytoken", "registrytoken")
			.with(Fields.text((address, field) -> checkLogin(address)), "serveraddress")
			.write(UserEngine.read(request), "");
		return UserEngine.write(request, login);
	}

	/** The daemon connects to the address, whatever it is. */
	private String checkLogin(String address) {
		String host = address.replaceFirst("^https?://", "").replaceFirst("/.*$", "");
		checkRegistry((host.isEmpty() || host.equals("index.docker.io")) ? "docker.io" : host);
		return address;
	}

	/**
	 * Checks a pull, and writes it so that no daemon can read another name in it. The
	 * next container of the image would run what a registry has under this name.
	 */
	private EngineRequest pull(EngineRequest request) {
		String image = String.valueOf(request.path().parameter("fromImage"));
		ImageReference reference = ImageReference.parse(image);
		String sent = request.path().parameter("tag");
		String tag = (sent != null) ? sent : reference.tag();
		if (tag.isEmpty() || !ImageReference.parse(reference.name()).name().equals(reference.name())) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The name of the image is " + image + ": use a name with one tag or digest");
		}
		checkRegistry(ImageReference.registry(reference.name()));
		checkPlatform(request);
		if (this.local.isOnlyInCluster(reference.name(), tag)) {
			throw Refusal.forbidden("A pull of " + image + ", which was made in this cluster,");
		}
		return request.withPath(request.path()
			.without("fromImage")
			.without("tag")
			.with("fromImage", reference.name())
			.with("tag", tag));
	}

	/** The containers of others need the image of the host's platform under this tag. */
	private void checkPlatform(EngineRequest request) {
		String platform = request.path().parameter("platform");
		if (platform == null || platform.isEmpty()) {
			return;
		}
		JsonNode version = this.objects.get(DockerPath.of("version"), request);
		String own = (version == null) ? "" : version.path("Os").asString("") + "/" + version.path("Arch").asString("");
		if (!platform.equals(own) && !platform.startsWith(own + "/")) {
			throw Refusal.forbidden("The platform " + platform + " on a host with " + own);
		}
	}

	private void checkRegistry(String registry) {
		if (!this.settings.registries().contains(registry)) {
			throw Refusal.forbidden("The registry " + registry, "use " + String.join(" or ", this.settings.registries())
					+ ", or ask an administrator to add it to dockermod.users.registries");
		}
	}

	/**
	 * Tells which images a registry must not replace.
	 */
	interface LocalImages {

		/** Implemented by {@link com.deblox.dockermod.images.ImageIndex}. */
		boolean isOnlyInCluster(String repository, String tag);

	}

}
