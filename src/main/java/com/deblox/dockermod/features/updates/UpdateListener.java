package com.deblox.dockermod.features.updates;

import com.deblox.dockermod.base.client.ContainerDetails;

/**
 * Learns whether a container of this host runs with the newest image of its tag.
 */
interface UpdateListener {

	/**
	 * Called when a container did not run with a newer image, and was rolled back.
	 * @param container the inspected container
	 * @param image the id of the newer image
	 * @param reason the error, which can contain output of the container
	 */
	void failed(ContainerDetails container, String image, String reason);

	/**
	 * Called when a container was replaced, or has the newest image already.
	 * @param container the inspected container, as it was before
	 * @param keepsImage whether the client has chosen to keep the image
	 */
	void succeeded(ContainerDetails container, boolean keepsImage);

}
