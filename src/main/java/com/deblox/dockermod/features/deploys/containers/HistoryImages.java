package com.deblox.dockermod.features.deploys.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.images.NeededImages;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;

/**
 * Keeps the images of the deploys in the history, and removes those that a deploy has
 * built or pulled when they leave it. The newest deploy of a project lists those that are
 * not removed yet.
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
					&& removal().inspect(service.getValue().id()).findAny().isEmpty())
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	/**
	 * Forgets the deploys for which the history has no room, with their images.
	 * @param pulled what the project had pulled or built before the history has changed
	 * @param mounted the names of the images that it needs beside those of its services
	 */
	public void trim(ProjectId project, List<Deploy.Image> pulled, List<String> mounted) {
		List<Deploy> dropped = this.history.trim(project);
		List<Deploy.Image> own = withBuilt(pulled, dropped);
		this.images.release(dropped, this.history.all());
		this.history.setPulled(project,
				own.stream()
					.filter((image) -> mounted.stream()
						.map(ImageReference::asListed)
						.anyMatch(ImageReference.asListed(image.name())::equals) || !removal().release(image))
					.toList());
	}

	/**
	 * Forgets all deploys of a project. Another project inherits the images that it uses.
	 */
	public void forget(ProjectId project) {
		List<Deploy> deploys = this.history.of(project);
		List<Deploy.Image> pulled = this.history.pulled(project);
		this.history.forget(project);
		this.images.release(deploys, this.history.all());
		for (Deploy.Image image : pulled) {
			if (!removal().release(image)) {
				removal().usersOf(image)
					.map(Deploy::project)
					.findFirst()
					.ifPresent((user) -> this.history.setPulled(user,
							Stream.concat(this.history.pulled(user).stream(), Stream.of(image)).toList()));
			}
		}
	}

	/**
	 * Returns the second tags of a project's history, and then the images that it has
	 * built or pulled.
	 */
	public List<Deploy.Image> findOwn(ProjectId project) {
		List<Deploy> deploys = this.history.of(project);
		List<Deploy.Image> noted = new ArrayList<>(this.history.pulled(project));
		this.history.unfinished(project).forEach((deploy) -> noted.addAll(deploy.described().pulled()));
		return Stream
			.concat(deploys.stream()
				.flatMap((deploy) -> deploy.images().values().stream())
				.flatMap((image) -> DeployImages.keptTags(image)
					.map((tag) -> new Deploy.Image(tag, image.id(), List.of()))), withBuilt(noted, deploys).stream())
			.distinct()
			.toList();
	}

	/** Returns a removal that spares only the images of other projects. */
	public ImageRemoval removalOf(List<ProjectId> projects) {
		return new ImageRemoval(this.images,
				() -> this.history.all().filter((deploy) -> !projects.contains(deploy.project())));
	}

	private ImageRemoval removal() {
		return removalOf(List.of());
	}

	private List<Deploy.Image> withBuilt(List<Deploy.Image> noted, List<Deploy> deploys) {
		return Stream.concat(noted.stream(), deploys.stream().flatMap(this.images::findBuilt)).distinct().toList();
	}

}
