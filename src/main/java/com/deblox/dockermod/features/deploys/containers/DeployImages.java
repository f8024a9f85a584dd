package com.deblox.dockermod.features.deploys.containers;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.images.ImageContent;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.updates.Registries;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds the images of a deploy, and those of an earlier one again.
 */
public record DeployImages(Cluster cluster, Registries registries, ImageResolver names) {

	/**
	 * The prefix of a second tag that keeps a built image for a rollback. Without it, the
	 * containerd store drops the image when the next build takes its tag.
	 */
	private static final String KEPT = "deployed-";

	private static final Duration TIME = Duration.ofSeconds(20);

	/** Finds the image that a name means for a client. It can be missing. */
	public ImageDetails find(String name, RequestContext context) {
		String full = this.names.find(name, context.caller());
		return Optional.ofNullable(full)
			.stream()
			.flatMap((one) -> send("GET", DockerPath.of("images", one, "json"), context).stream())
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map(ImageDetails::new)
			.findFirst()
			.orElse(new ImageDetails(MissingNode.getInstance()));
	}

	/** Returns a function that asks only once for each name. */
	public Function<String, ImageDetails> finder(RequestContext context) {
		Map<String, ImageDetails> found = new HashMap<>();
		return (name) -> found.computeIfAbsent(name, (same) -> find(name, context));
	}

	/**
	 * Returns the ids of the images that hosts have of a name's repository, by digest
	 * only.
	 */
	public List<String> findUntagged(String name) {
		String repository = ImageReference.parse(ImageReference.asListed(name)).name();
		return send("GET", DockerPath.of("images", "json").withFilter("reference", List.of(repository)),
				RequestContext.ofNode())
			.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.flatMap(JsonNode::valueStream)
			.map(ImageSummary::new)
			.filter((image) -> !image.hasTag())
			.map(ImageSummary::id)
			.toList();
	}

	List<NodeResponse> send(String method, DockerPath path, RequestContext context) {
		return this.cluster.executeOnAll(EngineRequest.of(method, path, context, Deadline.in(TIME)));
	}

	public boolean isLocal(String image, RequestContext context) {
		String tag = ImageReference.toTag(this.names.resolve(image, context.caller()));
		return tag != null && this.registries.isLocal(tag, context);
	}

	public static String keptTag(String id) {
		return KEPT + id.substring(id.indexOf(':') + 1).substring(0, DockerFormat.SHORT_ID);
	}

	/**
	 * A site with uploads is what its team means to deploy, and a job has nothing to
	 * restart.
	 * @param isOfSite whether a site of the project has the same image
	 */
	public static boolean keepsData(ComposeService service, ImageDetails image, boolean isOfSite) {
		if (image.isMissing() || service.isScheduled() || isOfSite || !service.label(Labels.DOMAIN).isBlank()) {
			return !image.volumePaths().isEmpty();
		}
		return !image.volumePaths().isEmpty()
				|| Stream.of(Labels.BACKUP, Labels.DUMP).anyMatch((label) -> !service.label(label).isBlank())
				|| service.mounts()
					.filter((mount) -> !mount.isReadOnly())
					.anyMatch((mount) -> mount.isVolume() || (mount.isBind() && !HostPaths.isOfHost(mount.source())
							&& !HostPaths.isOfSystem(mount.source())));
	}

	public static boolean allowsPull(JsonNode service) {
		return service.has("image") && !List.of("never", "build").contains(service.path("pull_policy").asString(""));
	}

	/**
	 * Describes the images that the services have.
	 * @param named the image of each service, as the files name it
	 * @param keeps whether an image that no registry has gets a second tag
	 */
	public Map<String, Deploy.Image> describe(Map<String, String> named, Map<String, List<ContainerSummary>> containers,
			boolean keeps, RequestContext context) {
		Map<String, Deploy.Image> images = new TreeMap<>();
		Map<List<String>, Deploy.Image> known = new HashMap<>();
		named.forEach((service, name) -> containers.getOrDefault(service, List.of())
			.stream()
			.filter((row) -> !TemporaryName.isRetired(row.name()))
			.findFirst()
			.ifPresent((row) -> images.put(service,
					known.computeIfAbsent(List.of(name, row.imageId()), (same) -> new Deploy.Image(name, row.imageId(),
							references(name, row.imageId(), keeps, context))))));
		return images;
	}

	/** Describes the image that a name means now, for a service without a container. */
	public Optional<Deploy.Image> describe(String name, String exactName, boolean keeps, RequestContext context) {
		return Optional.of(find(exactName, context))
			.filter((image) -> !image.isMissing())
			.map((image) -> new Deploy.Image(name, image.id(), references(name, image.id(), keeps, context)));
	}

	private List<String> references(String name, String id, boolean keeps, RequestContext context) {
		try {
			if (keeps && isLocal(name, context)) {
				String repository = ImageReference.parse(this.names.resolve(name, context.caller())).name();
				String tag = keptTag(id);
				send("POST", DockerPath.of("images", id, "tag").with("repo", repository).with("tag", tag),
						context.privileged());
				return List.of(repository + ":" + tag);
			}
		}
		catch (EngineException ex) {
			// a rollback then finds the image by its digest or its id
		}
		return send("GET", DockerPath.of("images", id, "json"), context).stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.flatMap((json) -> new ImageDetails(json).digests())
			.distinct()
			.toList();
	}

	/**
	 * Describes an image that a client has just built. A user could name any image, so
	 * only a private one counts for a user.
	 * @param exactName finds it, even if its name has moved
	 */
	public Stream<Deploy.Image> describeBuilt(String name, String exactName, RequestContext context) {
		return ownName(name, context).flatMap((full) -> ownName(exactName, context)
			.flatMap((exact) -> asBuilt(full, find(exact, RequestContext.ofNode()))));
	}

	private Stream<String> ownName(String name, RequestContext context) {
		String full = this.names.find(name, context.caller());
		return (full != null && (context.caller().isAdmin() || ImageReference.isPrivate(full))) ? Stream.of(full)
				: Stream.empty();
	}

	/**
	 * Finds the images of a deploy that compose has built for its project, also before a
	 * deploy with {@code --no-build}.
	 */
	Stream<Deploy.Image> findBuilt(Deploy deploy) {
		return deploy.images()
			.values()
			.stream()
			.distinct()
			.flatMap((image) -> keptTags(image)
				.filter((kept) -> deploy.project().owner().isEmpty() || ImageReference.isPrivate(kept))
				.map((kept) -> find(kept, RequestContext.ofNode()))
				.filter((found) -> found.label(Labels.PROJECT).equals(deploy.project().name()))
				.flatMap((found) -> asBuilt(fullName(image), found)));
	}

	private static Stream<Deploy.Image> asBuilt(String name, ImageDetails image) {
		return image.isMissing() ? Stream.empty() : Stream
			.of(new Deploy.Image(ImageReference.asListed(name), image.id(), List.of(), ImageContent.of(image.json())));
	}

	/** Returns the name of an image as daemons list it, which for a user is longer. */
	static String fullName(Deploy.Image image) {
		String listed = ImageReference.asListed(image.name());
		return keptTags(image)
			.map((kept) -> ImageReference
				.asListed(ImageReference.parse(kept).name() + ":" + ImageReference.parse(listed).tag()))
			.findFirst()
			.orElse(listed);
	}

	/** Removes the second tags of some deploys, unless other deploys need them. */
	void release(List<Deploy> deploys, Stream<Deploy> others) {
		Set<String> needed = keptTags(others).collect(Collectors.toSet());
		keptTags(deploys.stream()).filter((tag) -> !needed.contains(tag))
			.forEach((tag) -> send("DELETE", DockerPath.of("images", tag), RequestContext.ofNode()));
	}

	private static Stream<String> keptTags(Stream<Deploy> deploys) {
		return deploys.flatMap((deploy) -> deploy.images().values().stream())
			.flatMap(DeployImages::keptTags)
			.distinct();
	}

	static Stream<String> keptTags(Deploy.Image image) {
		return image.references().stream().filter((reference) -> reference.contains(":" + KEPT));
	}

	/**
	 * Returns a name for each image of a deploy that still means exactly this image, even
	 * if its tag has moved.
	 * @throws EngineException if no host has an image, and it came from no registry
	 */
	public Map<String, String> pin(Deploy deploy, RequestContext context) {
		Map<String, String> pinned = new TreeMap<>();
		deploy.images().forEach((service, image) -> pinned.put(service, pin(deploy, image, context)));
		return pinned;
	}

	public String pin(Deploy deploy, Deploy.Image image, RequestContext context) {
		return Stream.of(List.of(image.name()), image.references(), List.of(image.id()))
			.flatMap(List::stream)
			.filter((name) -> find(name, context).id().equals(image.id()))
			.findFirst()
			.or(image::findDigest)
			.orElseThrow(() -> new EngineException(ErrorCode.CONFLICT, null,
					"No host has the image " + image.name() + " of deploy " + deploy.number()
							+ " any more, and it came from no registry: build that version again, and deploy it"));

	}

}
