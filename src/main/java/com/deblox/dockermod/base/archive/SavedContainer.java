package com.deblox.dockermod.base.archive;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.labels.Labels;

/**
 * A container in the manifest of a backup. Its JSON is a stored format.
 *
 * @param service its compose service, or an empty string for a standalone container or a
 * one-off command
 * @param number its number among the replicas of the service. An entry with a service and
 * no number only names the image of a service that had no container
 * @param image the name of its image
 * @param digests the names by which registries have exactly this image
 * @param anonymousVolumes the names of its anonymous volumes, by their paths
 */
public record SavedContainer(String name, String service, String number, boolean running, String image, String imageId,
		List<String> digests, Map<String, String> anonymousVolumes) {

	/** Whether it ran an image. Digests count too, as ids differ between image stores. */
	public boolean hadImage(ImageDetails other) {
		return other.id().equals(this.imageId) || other.digests().anyMatch(this.digests::contains);
	}

	public boolean hasPlaceOf(ContainerView other) {
		return other.label(Labels.SERVICE).equals(this.service) && other.label(Labels.NUMBER).equals(this.number);
	}

	/**
	 * Returns only its place and its volumes, for a project that does not have it now.
	 */
	public SavedContainer absent() {
		return new SavedContainer(this.name, this.service, this.number, false, "", "", List.of(),
				this.anonymousVolumes);
	}

}
