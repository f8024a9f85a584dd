package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.formats.ImageReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The images of this host that exist for a user: those with a name that the user may
 * read, and those of the user's containers. An image without a name can be an earlier
 * build of anybody.
 */
record VisibleImages(UserObjects objects, ImageOwners owners) {

	static final String TAGS = "RepoTags";

	private static final String DIGESTS = "RepoDigests";

	/** No image has this name. */
	private static final String NOTHING = "user.localhost/none:none";

	/**
	 * Finds an image that the user may read.
	 * @param name its name as {@link ImageOwners#resolve} returns it
	 * @return the inspected image, with all its names
	 * @throws EngineException if the user has no such image
	 */
	JsonNode get(String name, EngineRequest request) {
		JsonNode image = inspect(name, request);
		if (image == null || !mayRead(image, request)) {
			throw UserRefusals.noImage(name);
		}
		return image;
	}

	@Nullable JsonNode inspect(String name, EngineRequest request) {
		return this.objects.get(DockerPath.of("images", name, "json"), request);
	}

	boolean mayRead(JsonNode image, EngineRequest request) {
		Caller caller = request.caller();
		String id = DockerObject.of(image).id();
		// a host has no name for an image that it got by its id
		return has(image, (name) -> this.owners.mayRead(name, caller))
				|| this.owners.index().tagsOf(id).stream().anyMatch((tag) -> this.owners.mayRead(tag, caller))
				|| this.objects.containers(request).stream().anyMatch((row) -> row.imageId().equals(id));
	}

	/** Whether an image has one of some names. */
	boolean has(JsonNode image, Predicate<String> isWanted) {
		if (names(image, TAGS).isEmpty() && names(image, DIGESTS).isEmpty()) {
			return !this.owners.names().areBuildsAllowed();
		}
		return names(image, TAGS).stream().anyMatch(isWanted) || !digests(image, isWanted).isEmpty();
	}

	/** Older daemons list a placeholder for an image without a name. */
	static List<String> names(JsonNode image, String field) {
		return image.path(field)
			.valueStream()
			.map((name) -> name.asString(""))
			.filter((name) -> !name.startsWith("<none>"))
			.toList();
	}

	/** The containerd image store lists a digest for each tag, also without a push. */
	private static List<String> digests(JsonNode image, Predicate<String> isWanted) {
		return names(image, DIGESTS).stream().filter((digest) -> {
			List<String> tags = names(image, TAGS).stream()
				.filter((tag) -> repository(tag).equals(repository(digest)))
				.toList();
			return tags.isEmpty() ? isWanted.test(digest) : tags.stream().anyMatch(isWanted);
		}).toList();
	}

	static String repository(String name) {
		return ImageReference.parse(name).name();
	}

	/** Returns the rows of a list that exist for a user, as the user sees them. */
	ArrayNode select(JsonNode rows, Caller caller) {
		return JsonNodeFactory.instance.arrayNode()
			.addAll(rows.valueStream().filter((row) -> showIfListed(row, caller)).toList());
	}

	/** Returns whether a row exists for a user, and if so changes it for the user. */
	boolean showIfListed(JsonNode row, Caller caller) {
		if (row instanceof ObjectNode image
				&& has(image, (name) -> this.owners.mayRead(name, caller) && this.owners.shown(name, caller) != null)) {
			show(image, caller);
			return true;
		}
		return false;
	}

	/** Leaves out what an image reveals about others, and shortens the user's names. */
	ObjectNode show(ObjectNode image, Caller caller) {
		UserLists.hideUse(image);
		Predicate<String> mayRead = (name) -> this.owners.mayRead(name, caller);
		if (!names(image, TAGS).stream().allMatch(mayRead)) {
			// the containerd image store repeats names here
			image.remove("Identity");
			image.findParents("annotations").forEach((described) -> ((ObjectNode) described).remove("annotations"));
		}
		// no registry knows the digest of a private name
		replace(image, DIGESTS,
				digests(image, mayRead).stream().filter((digest) -> !UserImageNames.isPrivate(digest)).toList());
		showTags(image, TAGS, caller);
		for (String parent : List.of("Parent", "ParentId")) {
			if (image.has(parent) && this.owners.names().areBuildsAllowed()) {
				image.put(parent, "");
			}
		}
		return image;
	}

	/** Returns whether a tag is left. */
	boolean showTags(ObjectNode image, String field, Caller caller) {
		List<String> shown = names(image, field).stream()
			.filter((tag) -> this.owners.mayRead(tag, caller))
			.map((tag) -> this.owners.shown(tag, caller))
			.filter(Objects::nonNull)
			.toList();
		replace(image, field, shown);
		return !shown.isEmpty();
	}

	private static void replace(ObjectNode image, String field, List<String> names) {
		if (!names.equals(names(image, field))) {
			names.forEach(image.putArray(field)::add);
		}
	}

	/** Leaves only names and sizes of a listed image that not all users may read. */
	void showToViewer(JsonNode row) {
		if (row instanceof ObjectNode image && !has(image, this.owners::isCommon)) {
			image.retain("Id", TAGS, "Created", "Size", "SharedSize", "VirtualSize", "Containers");
			image.put("ParentId", "").putNull("Labels").putArray(DIGESTS);
		}
	}

	/** Returns the name that a daemon needs in a filter that selects containers. */
	String inFilter(String name, Caller caller) {
		return Objects.requireNonNullElse(this.owners.find(name, caller), NOTHING);
	}

}
