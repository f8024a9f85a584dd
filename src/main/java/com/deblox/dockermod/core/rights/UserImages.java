package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.ImageReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The images of this host as a user sees them, and the registries that the user may use.
 */
record UserImages(UserObjects objects, UserLists lists, VisibleImages visible, UsersProperties settings) {

	EngineResponse execute(EngineRequest request) {
		Engine engine = this.objects.engine();
		return switch (request.operation().name()) {
			case "GET /images/json" -> list(request);
			case "GET /images/**/json" -> inspect(request);
			case "GET /images/**/history" -> history(request);
			case "POST /images/create" -> engine.execute(pull(request));
			case "POST /auth" -> engine.execute(login(request));
			case "POST /images/**/tag" -> changes(request).tag(name(request, 1), request);
			case "POST /images/**/push" -> changes(request).push(name(request, 1), request);
			case "DELETE /images/**" -> changes(request).remove(name(request, 0), request);
			case "POST /images/prune" -> changes(request).prune(request);
			default -> throw refused(request);
		};
	}

	private UserImageChanges changes(EngineRequest request) {
		if (!this.settings.builds()) {
			throw refused(request);
		}
		return new UserImageChanges(this.objects, this.visible, this.visible.owners().names());
	}

	private static EngineException refused(EngineRequest request) {
		return UserRefusals.forbidden(request.method() + " /" + String.join("/", request.path().segments()));
	}

	/**
	 * Returns the image name in a request's path, without the last {@code after}
	 * segments.
	 */
	private static String name(EngineRequest request, int after) {
		List<String> segments = request.path().segments();
		return String.join("/", segments.subList(1, segments.size() - after));
	}

	/** Returns the name of an image for the daemon. */
	String resolve(String name, EngineRequest request) {
		return this.visible.owners().resolve(name, request.caller());
	}

	private static EngineRequest withName(String name, EngineRequest request) {
		DockerPath path = request.path();
		return request
			.withPath(new DockerPath(path.version(), List.of("images", name, path.segments().getLast()), path.query()));
	}

	/** Checks the image in a filter, and returns its name for the daemon. */
	private String inFilter(String image, EngineRequest request) {
		String name = resolve(image, request);
		this.visible.get(name, request);
		return name;
	}

	/** A user's dangling images are the builds without a name. */
	private EngineResponse list(EngineRequest request) {
		Caller caller = request.caller();
		DockerFilters filters = DockerFilters.of(request)
			.replace("before", (name) -> List.of(inFilter(name, request)))
			.replace("since", (name) -> List.of(inFilter(name, request)));
		List<String> dangling = this.settings.builds() ? filters.remove("dangling") : List.of();
		if (this.settings.builds()) {
			filters.replace("reference",
					(pattern) -> Stream
						.concat(Stream.of(pattern),
								caller.owners().stream().map((owner) -> UserImageNames.prefixOf(owner) + pattern))
						.toList());
		}
		boolean isDangling = dangling.contains("true") || dangling.contains("1");
		EngineResponse response = this.objects.engine()
			.execute((request.path().parameter("filters") != null) ? filters.write() : request);
		return this.lists.select(response, (row) -> (dangling.isEmpty() || isDangling == isUntagged(row, caller))
				&& this.visible.showIfListed(row, caller));
	}

	private boolean isUntagged(JsonNode image, Caller caller) {
		return !this.visible.has(image,
				(name) -> this.visible.owners().mayRead(name, caller) && !UserImageNames.isUntagged(name));
	}

	private EngineResponse inspect(EngineRequest request) {
		String name = resolve(name(request, 1), request);
		if (request.path().parameter("platform") != null) {
			// the daemon would reveal that the image lacks the platform
			this.visible.get(name, request);
		}
		EngineResponse response = this.objects.engine().execute(withName(name, request));
		if (response.status() == 404) {
			response.close();
			throw UserRefusals.noImage(name);
		}
		return this.lists.change(response, (image) -> {
			if (!this.visible.mayRead(image, request)) {
				throw UserRefusals.noImage(name);
			}
			this.visible.show(image, request.caller());
		});
	}

	/** The steps of an image can be images of others. */
	private EngineResponse history(EngineRequest request) {
		String name = resolve(name(request, 1), request);
		String id = new ImageDetails(this.visible.get(name, request)).id();
		return this.lists.changeEach(this.objects.engine().execute(withName(name, request)), (row) -> {
			if (row instanceof ObjectNode step && !this.visible.showTags(step, "Tags", request.caller())
					&& this.settings.builds() && !DockerObject.of(step).id().equals(id)) {
				step.put("Id", "<missing>");
			}
		});
	}

	private EngineRequest login(EngineRequest request) {
		ObjectNode login = new AllowedFields()
			.with(AllowedFields.TEXT, "username", "password", "email", "auth", "identitytoken", "registrytoken")
			.with(AllowedFields.text((address, field) -> checkLogin(address)), "serveraddress")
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
		if (UserImageNames.isPrivate(image)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null, "No registry has the image " + image + ": build it");
		}
		checkRegistry(ImageReference.registry(reference.name()));
		checkPlatform(request);
		ImageOwners owners = this.visible.owners();
		boolean isOwn = this.settings.builds() && owners.names().belongsTo(image, request.caller());
		if (!isOwn && owners.index().isOnlyInCluster(reference.name(), tag)) {
			throw UserRefusals.forbidden("A pull of " + image + ", which was made in this cluster,");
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
			throw UserRefusals.forbidden("The platform " + platform + " on a host with " + own);
		}
	}

	private void checkRegistry(String registry) {
		if (!this.settings.registries().contains(registry)) {
			throw UserRefusals.forbidden("The registry " + registry,
					"use " + String.join(" or ", this.settings.registries())
							+ ", or ask an administrator to add it to dockermod.users.registries");
		}
	}

}
