package com.deblox.dockermod.core.rights;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.formats.PruneFilter;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.images.ImagePruneFilter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tags, pushes and removes images of this host for a user. Only the user's own names
 * change. A daemon removes an image with its last name.
 */
record UserImageChanges(UserObjects objects, VisibleImages images, UserImageNames names) {

	private static final int CONFLICT = 409;

	EngineResponse tag(String source, EngineRequest request) {
		ImageReference target = ImageReference.parse(this.names.ofNew(
				withTag(Objects.requireNonNullElse(request.path().parameter("repo"), ""), request), request.caller()));
		String name = this.images.owners().resolve(source, request.caller());
		this.images.get(name, request);
		return this.objects.engine()
			.execute(request.withPath(DockerPath.of("images", name, "tag")
				.withVersion(request.path().version())
				.with("repo", target.name())
				.with("tag", target.tag())));
	}

	/** Without a tag, a daemon pushes all tags of the repository. */
	EngineResponse push(String image, EngineRequest request) {
		String name = withTag(image, request);
		this.names.checkPush(name, request.caller());
		ImageReference pushed = ImageReference.parse(String.valueOf(ImageReference.toTag(name)));
		boolean hasTag = !VisibleImages.repository(name).equals(name);
		return this.objects.engine()
			.execute(request.withBody(null)
				.withPath(DockerPath.of("images", pushed.name(), "push")
					.withVersion(request.path().version())
					.with("tag", hasTag ? pushed.tag() : null)
					.with("platform", request.path().parameter("platform"))));
	}

	private static String withTag(String name, EngineRequest request) {
		String tag = request.path().parameter("tag");
		return (tag != null) ? VisibleImages.repository(name) + ":" + tag : name;
	}

	/**
	 * Removes a name, or the user's names of an id. The node that received the request
	 * has resolved a short name: it would mean another image here as soon as one host has
	 * removed it.
	 */
	EngineResponse remove(String reference, EngineRequest request) {
		Caller caller = request.caller();
		String tag = ImageReference.toTag(reference);
		if (tag != null && this.names.belongsTo(tag, caller)) {
			return removeName(tag, request);
		}
		if (this.images.owners().find(reference, caller) == null) {
			throw UserRefusals.noImage(reference);
		}
		List<String> readable = VisibleImages.names(this.images.get(reference, request), VisibleImages.TAGS)
			.stream()
			.filter((name) -> this.images.owners().mayRead(name, caller))
			.toList();
		if (readable.isEmpty() || !DockerFormat.isIdOrBeginning(reference.replaceFirst("^sha256:", ""))
				|| !readable.stream().allMatch((name) -> this.names.belongsTo(name, caller))) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					"You may not remove " + reference + ": name an image that you have built or tagged");
		}
		if (readable.size() > 1 && !request.flag("force")) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The image " + reference + " has several names: remove each name, or use --force");
		}
		ArrayNode removed = JsonNodeFactory.instance.arrayNode();
		for (String name : readable) {
			EngineResponse response = removeName(name, request);
			if (response.isError()) {
				return response;
			}
			JsonMapper.shared().readTree(response.readBody()).forEach(removed::add);
		}
		return this.objects.answer(200, removed);
	}

	/** With force, a daemon would take the image away from the containers of others. */
	private EngineResponse removeName(String tag, EngineRequest request) {
		EngineResponse response = delete(tag, false, request);
		if (response.status() != CONFLICT) {
			return response;
		}
		Set<String> used = usedBy(
				list("containers", request).filter((row) -> !this.objects.ownsContainer(row, request.caller())));
		if (list("images", request).map(ImageSummary::new)
			.anyMatch((image) -> image.tags().contains(tag) && image.isAmong(used))) {
			response.close();
			throw new EngineException(ErrorCode.CONFLICT, null,
					"A container of somebody else uses the image " + tag + ": ask an administrator to remove it");
		}
		if (!request.flag("force")) {
			return response;
		}
		response.close();
		return delete(tag, true, request);
	}

	private EngineResponse delete(String tag, boolean force, EngineRequest request) {
		DockerPath path = DockerPath.of("images", tag)
			.withVersion(request.path().version())
			.with("force", force ? 1 : null)
			.with("noprune", request.path().parameter("noprune"));
		return this.objects.engine().execute(EngineRequest.of("DELETE", path, request.context(), request.deadline()));
	}

	/**
	 * Removes the builds without a name that no container uses, or with {@code
	 * dangling=false} all such images. Like other prunes, it concerns one owner.
	 */
	EngineResponse prune(EngineRequest request) {
		DockerFilters filters = DockerFilters.of(request);
		boolean isAll = !Collections.disjoint(filters.remove("dangling"), List.of("false", "0"));
		PruneFilter filter = PruneFilter.of(filters.write(), Instant.now());
		String owner = UserObjects.pruned(request);
		Set<String> used = usedBy(list("containers", request));
		ObjectNode report = JsonNodeFactory.instance.objectNode();
		ArrayNode removed = report.putArray("ImagesDeleted");
		long space = 0;
		for (ImageSummary image : list("images", request).map(ImageSummary::new)
			.filter((row) -> !row.isAmong(used))
			// a label that is not shown could protect the image
			.filter((row) -> !row.hasLabel(Labels.OMITTED))
			.filter((row) -> filter.accepts(row.labels(), Instant.ofEpochSecond(row.created())))
			.toList()) {
			for (String tag : VisibleImages.names(image.json(), VisibleImages.TAGS)) {
				if (this.names.isOf(tag, owner) && (isAll || UserImageNames.isUntagged(tag))) {
					space += prune(tag, removed, request) ? image.size() : 0;
				}
			}
		}
		return this.objects.answer(200, report.put("SpaceReclaimed", space));
	}

	/** Returns whether the image was deleted together with the name. */
	private boolean prune(String tag, ArrayNode removed, EngineRequest request) {
		EngineRequest removal = EngineRequest.of("DELETE",
				DockerPath.of("images", tag).withVersion(request.path().version()), request.context(),
				request.deadline());
		try (EngineResponse response = this.objects.engine().execute(removal.withHeader(ImagePruneFilter.PART, "1"))) {
			if (response.isError()) {
				return false;
			}
			JsonNode entries = JsonMapper.shared().readTree(response.readBody());
			entries.forEach(removed::add);
			return entries.findValue("Deleted") != null;
		}
	}

	/**
	 * Returns the ids and names of their images, since a tag can have an id of its own.
	 */
	private static Set<String> usedBy(Stream<JsonNode> containers) {
		return containers.map(ContainerSummary::new)
			.flatMap((row) -> Stream.of(row.imageId(), ImageReference.asListed(row.imageName())))
			.collect(Collectors.toSet());
	}

	/** Lists the containers or the images of all owners. */
	private Stream<JsonNode> list(String kind, EngineRequest request) {
		JsonNode rows = this.objects.get(DockerPath.of(kind, "json").with("all", kind.equals("containers")), request);
		if (rows == null) {
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, this.objects.self(),
					"The Docker engine of " + this.objects.self() + " did not list its " + kind + ": try again");
		}
		return rows.valueStream();
	}

}
