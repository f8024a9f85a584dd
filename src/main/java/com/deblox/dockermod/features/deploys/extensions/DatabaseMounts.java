package com.deblox.dockermod.features.deploys.extensions;

import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;

/** Knows where database servers keep their files. */
public interface DatabaseMounts {

	/**
	 * Returns the mounts of a container to which no second container may write.
	 * @param isCopied whether the second one has the same program, and this one runs
	 */
	Stream<MountPoint> find(ContainerDetails container, ImageDetails image, boolean isCopied);

	/** Returns the same mounts of a service that is yet to start. */
	Stream<ComposeMount> find(ComposeService service, ImageDetails image, boolean isCopied);

}
