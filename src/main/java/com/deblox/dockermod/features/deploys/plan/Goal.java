package com.deblox.dockermod.features.deploys.plan;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.request.DeployRequest;

/**
 * The state that a request asks for, as compose reads its files. No pull changes it.
 *
 * @param files the files without those in which a service keeps its data
 * @param hashes compose's hash of each service
 * @param versions the versions of each service's files
 * @param outdated the services whose files have changed, which compose does not notice
 * @param changesNetwork whether compose must stop all containers to create a network
 * again
 * @param keptImages the image of each service that keeps its own, whatever its tag means
 */
public record Goal(ProjectId project, DeployRequest request, ComposeModel model, Map<String, String> files,
		Map<String, String> hashes, Map<String, Map<String, String>> versions, Set<String> outdated,
		boolean changesNetwork, WaitingServices waiting, Map<String, Deploy.Image> keptImages) {

	/** Whether the client builds an image, for this service or for another one. */
	public boolean isBuilt(String image) {
		return this.request.images().built().stream().anyMatch((service) -> runs(service, image));
	}

	/**
	 * Returns the name under which to look for an image. Anybody can move its tag, but
	 * not the one that the client's build has added.
	 */
	public String exactName(String image) {
		return this.request.images()
			.builtAs()
			.entrySet()
			.stream()
			.filter((built) -> runs(built.getKey(), image))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse(image);
	}

	/** Returns the name under which to look for the image of a service or a task. */
	public String exactImageOf(String service) {
		Deploy.Image kept = this.keptImages.get(service);
		return (kept != null) ? kept.id()
				: exactName(this.model.tasks().getOrDefault(service, this.model).imageOf(service));
	}

	/** Lets a search for images find those that the client has built. */
	public Function<String, ImageDetails> preferringBuilt(Function<String, ImageDetails> images) {
		return (name) -> images.apply(exactName(name));
	}

	private boolean runs(String service, String image) {
		return !image.isEmpty() && ImageReference.asListed(image)
			.equals(ImageReference.asListed(this.model.tasks().getOrDefault(service, this.model).imageOf(service)));
	}

}
