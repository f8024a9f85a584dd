package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.images.ImageContent;
import com.deblox.dockermod.features.updates.ImageVersion.Status;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares the images of containers with those in the registries, with one request for
 * each tag. An image that was copied from another host has no registry digest, so the
 * check uses the digests of all images with the same {@link ImageContent}.
 */
final class ImageCheck {

	/** The check tries several of an image's digests, as a registry can forget some. */
	private static final int MOST_INDEXES = 3;

	private final Registries registries;

	private final RequestContext context;

	/** The registries that timed out. The check skips them for its other tags. */
	private final Set<String> silent = ConcurrentHashMap.newKeySet();

	private final RegistryIndexes indexes = new RegistryIndexes();

	private final List<FailedUpdate> failures;

	ImageCheck(Registries registries, List<FailedUpdate> failures, RequestContext context) {
		this.registries = registries;
		this.failures = failures;
		this.context = context;
	}

	List<ImageVersion> run(List<UpdateTarget> targets) {
		return targets.stream()
			.collect(Collectors.groupingBy((target) -> Objects.requireNonNullElse(target.tag(), target.image())))
			.entrySet()
			.stream()
			.gather(Gatherers.mapConcurrent(UpdateTargets.AT_ONCE, (image) -> check(image.getKey(), image.getValue())))
			.flatMap(List::stream)
			.sorted(Comparator.comparing(ImageVersion::status).thenComparing(ImageVersion::image))
			.toList();
	}

	private List<ImageVersion> check(String tag, List<UpdateTarget> targets) {
		if (targets.getFirst().tag() == null) {
			return List.of(new ImageVersion(tag, Status.PINNED, null, targets));
		}
		Newest newest = findNewest(tag, targets.getFirst().node());
		Map<String, List<ImageDetails>> used = new HashMap<>();
		targets.forEach((target) -> used.computeIfAbsent(key(target),
				(key) -> this.registries.inspect(target.imageId(), List.of(target.node()), this.context)));
		List<ImageDetails> tagged = this.registries.inspect(tag, this.context);
		List<ImageDetails> known = Stream.concat(tagged.stream(), used.values().stream().flatMap(List::stream))
			.toList();
		Map<String, Status> results = new HashMap<>();
		Map<Status, List<UpdateTarget>> byStatus = new EnumMap<>(Status.class);
		for (UpdateTarget target : targets) {
			Status status = results.computeIfAbsent(key(target),
					(key) -> used.getOrDefault(key, List.of())
						.stream()
						.map((image) -> compare(image, newest, tagged, known))
						.findFirst()
						.orElseGet(() -> compareIds(target, tagged)));
			if (status == Status.OUTDATED && newest.isIndex()
					&& used.getOrDefault(key(target), List.of())
						.stream()
						.anyMatch((image) -> hasNewestManifest(target, image, tag, newest, known))) {
				status = Status.CURRENT;
			}
			byStatus.computeIfAbsent(status, (key) -> new ArrayList<>()).add(target);
		}
		String error = Objects.requireNonNullElse(newest.error(),
				"No host knows the digest of this image: update a container, which pulls it");
		return byStatus.entrySet()
			.stream()
			.map((result) -> new ImageVersion(tag, result.getKey(), (result.getKey() == Status.UNKNOWN) ? error : null,
					result.getValue()))
			.flatMap((version) -> (version.status() == Status.OUTDATED) ? byFailure(version, newest, tagged)
					: Stream.of(version))
			.toList();
	}

	/** Whether the registry has changed only the other platforms of an image. */
	private boolean hasNewestManifest(UpdateTarget target, ImageDetails image, String tag, Newest newest,
			List<ImageDetails> known) {
		String platform = this.registries.platformOf(target, image, this.context);
		if (platform == null) {
			return false;
		}
		String repository = ImageReference.parse(tag).name() + "@";
		String login = this.registries.logins().find(tag);
		List<String> manifests = this.indexes.manifests(repository + newest.digest(), platform, login);
		return !manifests.isEmpty() && digestsOf(image, known).filter((name) -> name.startsWith(repository))
			.distinct()
			.limit(MOST_INDEXES)
			.anyMatch((name) -> this.indexes.manifests(name, platform, login).equals(manifests));
	}

	private static Stream<String> digestsOf(ImageDetails image, List<ImageDetails> known) {
		String content = ImageContent.of(image.json());
		return known.stream()
			.filter((other) -> ImageContent.of(other.json()).equals(content))
			.flatMap(ImageDetails::digests);
	}

	/** Splits outdated containers by the failed update of their service, if any. */
	private Stream<ImageVersion> byFailure(ImageVersion outdated, Newest newest, List<ImageDetails> tagged) {
		// A failure no longer counts once the registry has a still newer image.
		boolean hasNewest = newest.digest() == null || tagged.stream()
			.flatMap(ImageDetails::digests)
			.anyMatch((name) -> name.endsWith("@" + newest.digest()));
		Set<String> ids = tagged.stream().map(ImageDetails::id).collect(Collectors.toSet());
		Map<String, String> byService = new HashMap<>();
		this.failures.stream()
			.filter((failure) -> hasNewest && ids.contains(failure.imageId()))
			.forEach((failure) -> byService.put(failure.service(), describe(failure)));
		return outdated.containers()
			.stream()
			.collect(Collectors.groupingBy((target) -> byService.getOrDefault(target.service(), ""), TreeMap::new,
					Collectors.toList()))
			.entrySet()
			.stream()
			.map((group) -> new ImageVersion(outdated.image(), Status.OUTDATED, null, group.getValue(),
					group.getKey().isEmpty() ? null : group.getKey()));
	}

	private String describe(FailedUpdate failure) {
		return this.context.caller().owns(ProjectName.labelOf(failure.owner()))
				? "The update of " + failure.name() + " to this image failed: " + failure.reason()
				: "An update to this image failed";
	}

	private static String key(UpdateTarget target) {
		return target.node() + " " + target.imageId();
	}

	/**
	 * Judges a container by its image's id, because the containerd store can forget an
	 * image when another one gets its tag.
	 */
	private static Status compareIds(UpdateTarget target, List<ImageDetails> tagged) {
		return (tagged.isEmpty() || tagged.stream().anyMatch((image) -> image.id().equals(target.imageId())))
				? Status.UNKNOWN : Status.OUTDATED;
	}

	private static Status compare(ImageDetails image, Newest newest, List<ImageDetails> tagged,
			List<ImageDetails> known) {
		String content = ImageContent.of(image.json());
		Set<String> digests = digestsOf(image, known).map((name) -> ImageReference.parse(name).tag())
			.collect(Collectors.toSet());
		if (newest.digest() != null && !digests.isEmpty()) {
			return digests.contains(newest.digest()) ? Status.CURRENT : Status.OUTDATED;
		}
		if (!tagged.isEmpty()
				&& tagged.stream().map(ImageDetails::json).map(ImageContent::of).noneMatch(content::equals)) {
			return Status.OUTDATED;
		}
		return newest.isLocal() ? Status.LOCAL : Status.UNKNOWN;
	}

	private Newest findNewest(String tag, NodeName node) {
		try {
			if (this.registries.isLocal(tag, this.context, (image) -> ask(image, node))) {
				return new Newest(true, null, false, null);
			}
			NodeResponse response = ask(tag, node);
			JsonNode manifest = response.json();
			return (manifest != null)
					? new Newest(false, manifest.path("Descriptor").path("digest").asString(null),
							RegistryIndexes.TYPES.contains(manifest.at("/Descriptor/mediaType").asString("")), null)
					: new Newest(false, null, false, explain(response));
		}
		catch (EngineException ex) {
			return new Newest(false, null, false, ex.getMessage());
		}
	}

	private String explain(NodeResponse refusal) {
		String message = refusal.errorMessage().strip().replaceAll("\\s+", " ");
		return Stream.of("unauthorized", "denied", "credentials").anyMatch(message.toLowerCase(Locale.ROOT)::contains)
				? message
						+ ". If the image is private, use 'dockermod registry login', or check the file in dockermod.update.credentials of "
						+ this.registries.cluster().self()
				: message;
	}

	private NodeResponse ask(String image, NodeName node) {
		String registry = ImageReference.registry(image);
		if (!this.silent.contains(registry)) {
			NodeResponse response = this.registries.describe(image, node, this.context);
			// The daemon gives up on a TLS handshake before this node's deadline.
			if (!response.isSlow() && !(response.isError() && response.errorMessage().contains("handshake timeout"))) {
				return response;
			}
			this.silent.add(registry);
		}
		throw new EngineException(ErrorCode.TIMEOUT, node,
				"The registry " + registry + " did not answer in time: try again later");
	}

	/**
	 * The newest image of a tag.
	 *
	 * @param isLocal whether it comes from a host, and not from a registry
	 * @param digest its digest in the registry. For a multi-platform image, this is the
	 * digest of the index, which daemons store, too
	 * @param isIndex whether the digest is that of an index
	 * @param error why the registry did not tell the digest
	 */
	private record Newest(boolean isLocal, @Nullable String digest, boolean isIndex, @Nullable String error) {
	}

}
