package com.deblox.dockermod.features.builds;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.rights.UserImageNames;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the images that a {@code FROM} in a user's build can refer to, and that no
 * registry has: the user's own, and those that were built or loaded in the cluster.
 *
 * @param resolver knows the names of users
 * @param index knows the images of all nodes
 */
record BaseImages(ImageResolver resolver, ImageIndex index, Supplier<Cluster> cluster) {

	private static final Duration TIME = Duration.ofSeconds(30);

	/** A daemon can be silent while it writes a large image to its disk. */
	private static final Duration SILENCE = Duration.ofMinutes(10);

	/** Returns the image, or {@code null} if the builder must ask the registry. */
	@Nullable Found find(String name, Caller caller) {
		String meant = this.resolver.find(name, caller);
		String tag = (meant != null) ? ImageReference.toTag(meant) : null;
		List<NodeName> holders = (tag != null) ? this.index.holders(tag) : List.of();
		if (tag == null || holders.isEmpty() || !(UserImageNames.isPrivate(tag) || isOnlyInCluster(tag))) {
			return null;
		}
		Cluster cluster = this.cluster.get();
		NodeName node = holders.contains(cluster.self()) ? cluster.self() : holders.getFirst();
		// as the user, so that the host of the image decides who may read it
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("images", tag, "json"),
				new RequestContext(caller, RequestId.random()), Deadline.in(TIME));
		JsonNode image = cluster.executeOn(List.of(node), inspect).getFirst().json();
		return (image != null) ? new Found(new ImageDetails(image).id(), node) : null;
	}

	private boolean isOnlyInCluster(String tag) {
		ImageReference reference = ImageReference.parse(tag);
		return this.index.isOnlyInCluster(reference.name(), reference.tag());
	}

	/**
	 * Returns the archive of an image, requested by id, since its tag can move meanwhile.
	 */
	EngineResponse save(Found image) {
		return this.cluster.get()
			.execute(EngineRequest
				.of("GET", DockerPath.of("images", image.id(), "get"), RequestContext.ofNode(),
						Deadline.whileActive(SILENCE))
				.withNode(image.node())
				.withStreaming(StreamOptions.ANSWER));
	}

	/** An image of the cluster. */
	record Found(String id, NodeName node) {
	}

}
