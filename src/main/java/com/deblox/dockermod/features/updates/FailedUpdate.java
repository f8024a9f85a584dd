package com.deblox.dockermod.features.updates;

import com.deblox.dockermod.cluster.replication.DurableMap;

/**
 * The last failed update of a container to a newer image of its tag. Its JSON is the
 * format between nodes and on their disks: other versions read these names.
 *
 * @param node the node of the container at that time
 * @param name the name of the container
 * @param owner its owner, or an empty string
 * @param service its {@linkplain UpdateTarget#service() service}
 * @param image the name of its image
 * @param imageId the id of the image with which it failed, or an empty string if a later
 * update has succeeded
 * @param reason the error, which can contain output of the container
 * @param open whether no update of the container has succeeded since
 * @param changed the time of the failure or of that success, in milliseconds since 1970
 */
public record FailedUpdate(String node, String name, String owner, String service, String image, String imageId,
		String reason, boolean open, long changed) implements DurableMap.Value {

	@Override
	public String key() {
		return this.node + "/" + this.name;
	}

	FailedUpdate closed(boolean isImageStillBad) {
		return new FailedUpdate(this.node, this.name, this.owner, this.service, this.image,
				isImageStillBad ? this.imageId : "", isImageStillBad ? this.reason : "", false, this.changed);
	}

	/** Leaves out the reason, which can contain output of the container. */
	@Override
	public String toString() {
		return "FailedUpdate[" + key() + "]";
	}

}
