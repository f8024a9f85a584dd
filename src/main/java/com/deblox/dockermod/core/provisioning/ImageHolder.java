package com.deblox.dockermod.core.provisioning;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.placement.Platform;
import org.jspecify.annotations.Nullable;

/**
 * A node that has an image.
 *
 * @param engine its daemon, or {@code null} if the cluster does not know it
 */
record ImageHolder(NodeName node, @Nullable DaemonInfo engine, ImageDetails image) {

	/**
	 * Whether a daemon can run a copy from this node. Hosts of one platform also share
	 * the images that they emulate.
	 */
	boolean suits(@Nullable DaemonInfo target) {
		String shown = this.image.platform();
		if (target == null || this.engine == null || shown == null
				|| Platform.of(target).equals(Platform.of(this.engine))) {
			return true;
		}
		// the classic store takes only one platform out of an archive
		List<String> others = target.storageDriver().equals(this.engine.storageDriver()) ? this.image.wholePlatforms()
				: List.of();
		return Stream.concat(Stream.of(shown), others.stream())
			.map(Platform::parse)
			.anyMatch((platform) -> platform == null || Platform.of(target).runs(platform));
	}

}
