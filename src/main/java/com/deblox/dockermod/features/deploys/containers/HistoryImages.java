package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.images.NeededImages;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.ProjectId;

/**
 * Keeps the images of the deploys in the history, and removes those that a deploy has
 * built or pulled when they leave it. The newest deploy of a project lists the pulled
 * images that are not removed yet.
 */
public record HistoryImages(DeployHistory history, DeployImages images, ImageIndex index) implements NeededImages {

	@Override
	public Stream<String> references() {
		return this.history.all()
			.flatMap((deploy) -> deploy.images().values().stream())
			.flatMap(Deploy.Image::exactNames);
	}

	/**
	 * Returns the services whose image no host has any more, and that came from no
	 * registry.
	 */
	public List<String> findLost(Deploy deploy) {
		return deploy.images()
			.entrySet()
			.stream()
			.filter((service) -> service.getValue()
				.references()
				.stream()
				.noneMatch((name) -> name.contains("@") || this.index.isKnown(name))
					&& this.index.tagsOf(service.getValue().id()).isEmpty()
					&& inspect(service.getValue().id()).findAny().isEmpty())
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	/**
	 * Forgets the deploys for which the history has no room, with their images.
	 * @param pulled what the project had pulled before the history has changed
	 * @param mounted the names of the images that it needs beside those of its services
	 */
	public void trim(ProjectId project, List<Deploy.Image> pulled, List<String> mounted) {
		this.images.release(this.history.trim(project), this.history.all());
		this.history.setPulled(project,
				pulled.stream().filter((image) -> mounted.contains(image.name()) || !release(image)).toList());
	}

	/**
	 * Forgets all deploys of a project. Another project inherits the pulled images that
	 * it uses.
	 */
	public void forget(ProjectId project) {
		List<Deploy> deploys = this.history.of(project);
		List<Deploy.Image> pulled = this.history.pulled(project);
		this.history.forget(project);
		this.images.release(deploys, this.history.all());
		for (Deploy.Image image : pulled) {
			if (!release(image)) {
				usersOf(image).map(Deploy::project)
					.findFirst()
					.ifPresent((heir) -> this.history.setPulled(heir,
							Stream.concat(this.history.pulled(heir).stream(), Stream.of(image)).toList()));
			}
		}
	}

	/** A deploy that runs has not listed its images yet. */
	private Stream<Deploy> usersOf(Deploy.Image image) {
		Set<String> names = image.exactNames().collect(Collectors.toSet());
		String repository = ImageReference.parse(image.name()).name();
		return this.history.all()
			.filter((deploy) -> (deploy.state() == Deploy.State.RUNNING)
					? deploy.files().values().stream().anyMatch((text) -> text.contains(repository))
					: deploy.images().values().stream().flatMap(Deploy.Image::exactNames).anyMatch(names::contains));
	}

	/**
	 * Removes a pulled image from all hosts, unless anything uses it. Other tags keep it.
	 * @return {@code false} if the next deploy must try again
	 */
	private boolean release(Deploy.Image image) {
		if (usersOf(image).findAny().isPresent() || mayHaveContainers(image)) {
			return false;
		}
		Set<String> names = image.exactNames().collect(Collectors.toSet());
		if (ImageReference.toTag(image.name()) != null && inspect(image.name()).anyMatch((one) -> one.isAmong(names))
				&& !remove(image.name())) {
			return false;
		}
		// a pull has given its tag to a newer image, or it never had one
		List<ImageSummary> left = image.exactNames().flatMap(this::inspect).toList();
		return left.stream().anyMatch(ImageSummary::hasTag)
				|| left.stream().map(ImageSummary::id).distinct().allMatch(this::remove);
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

	private Stream<ImageSummary> inspect(String name) {
		return send("GET", DockerPath.of("images", name, "json"))
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map(ImageSummary::new);
	}

	private boolean remove(String name) {
		return send("DELETE", DockerPath.of("images", name))
			.allMatch((response) -> !response.isError() || response.status() == ErrorCode.NOT_FOUND.status());
	}

	private Stream<NodeResponse> send(String method, DockerPath path) {
		return this.images.send(method, path, RequestContext.ofNode()).stream();
	}

}
