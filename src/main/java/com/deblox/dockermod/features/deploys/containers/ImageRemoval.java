package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.images.ImageContent;
import com.deblox.dockermod.features.deploys.history.Deploy;
import tools.jackson.databind.JsonNode;

/**
 * Removes the images that deploys have built or pulled from all hosts. It never forces a
 * daemon.
 *
 * @param staying the deploys whose images must stay
 */
public record ImageRemoval(DeployImages images, Supplier<Stream<Deploy>> staying) {

	/**
	 * Finds the deploys that need an image: for a rollback, or because their files name
	 * its tag. One that runs has not listed its images yet.
	 */
	public Stream<Deploy> usersOf(Deploy.Image image) {
		Set<String> names = image.exactNames().collect(Collectors.toSet());
		String repository = ImageReference.parse(image.name()).name();
		Stream<Deploy> byId = this.staying.get()
			.filter((deploy) -> (deploy.state() == Deploy.State.RUNNING)
					? deploy.files().values().stream().anyMatch((text) -> text.contains(repository))
					: deploy.images().values().stream().flatMap(Deploy.Image::exactNames).anyMatch(names::contains));
		// no pull could bring a built image back
		Stream<Deploy> byTag = this.staying.get()
			.filter((deploy) -> image.content() != null
					&& deploy.images().values().stream().map(DeployImages::fullName).anyMatch(image.name()::equals))
			.limit(1)
			.filter((deploy) -> hasOwnTag(image));
		return Stream.concat(byId, byTag);
	}

	/**
	 * Removes an image, unless anything uses it. Other tags keep it.
	 * @return {@code false} if it is in use, or a host has not removed it
	 */
	boolean release(Deploy.Image image) {
		return usersOf(image).findAny().isEmpty() && !mayHaveContainers(image) && remove(image).isEmpty();
	}

	/** Removes an image that nothing needs, and returns the errors of the hosts. */
	public List<NodeResponse> remove(Deploy.Image image) {
		List<NodeResponse> errors = hasOwnTag(image) ? delete(image.name()).toList() : List.of();
		if (!errors.isEmpty()) {
			return errors;
		}
		// a newer image has taken its tag, or it never had one
		List<ImageSummary> left = Stream.concat(image.exactNames().flatMap(this::inspect), findCopies(image)).toList();
		return left.stream().anyMatch(ImageSummary::hasTag) ? List.of()
				: left.stream().map(ImageSummary::id).distinct().flatMap(this::delete).toList();
	}

	private boolean hasOwnTag(Deploy.Image image) {
		Set<String> names = image.exactNames().collect(Collectors.toSet());
		return ImageReference.toTag(image.name()) != null && inspect(image.name())
			.anyMatch((one) -> one.isAmong(names) || ImageContent.of(one.json()).equals(image.content()));
	}

	/**
	 * Without a tag, the copy of a built image in the other store has an id of its own.
	 */
	private Stream<ImageSummary> findCopies(Deploy.Image image) {
		if (image.content() == null) {
			return Stream.empty();
		}
		Set<String> needed = this.staying.get()
			.flatMap((deploy) -> deploy.images().values().stream())
			.map(Deploy.Image::id)
			.collect(Collectors.toSet());
		// with the classic builder, compose sets only the second label
		return Stream.of(Labels.PROJECT, "com.docker.compose.image.builder")
			.flatMap((label) -> get(DockerPath.of("images", "json").withFilter("label", List.of(label))))
			.flatMap(JsonNode::valueStream)
			.map(ImageSummary::new)
			.filter((row) -> !row.hasTag() && !needed.contains(row.id()))
			.map(ImageSummary::id)
			.distinct()
			.flatMap(this::inspect)
			.filter((copy) -> ImageContent.of(copy.json()).equals(image.content()));
	}

	/**
	 * The containers of a host that does not answer can need the image for their
	 * failover.
	 */
	private boolean mayHaveContainers(Deploy.Image image) {
		return send("GET",
				DockerPath.of("containers", "json").with("all", 1).withFilter("ancestor", List.of(image.id())))
			.map(NodeResponse::json)
			.anyMatch((rows) -> rows == null || !rows.isEmpty());
	}

	Stream<ImageSummary> inspect(String name) {
		return get(DockerPath.of("images", name, "json")).map(ImageSummary::new);
	}

	private Stream<JsonNode> get(DockerPath path) {
		return send("GET", path).flatMap((response) -> Stream.ofNullable(response.json()));
	}

	private Stream<NodeResponse> delete(String name) {
		return send("DELETE", DockerPath.of("images", name))
			.filter((response) -> response.isError() && response.status() != ErrorCode.NOT_FOUND.status());
	}

	private Stream<NodeResponse> send(String method, DockerPath path) {
		return this.images.send(method, path, RequestContext.ofNode()).stream();
	}

}
