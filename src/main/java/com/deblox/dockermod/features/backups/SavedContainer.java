package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Project;

/**
 * A container in the manifest of a backup. Its JSON is a stored format.
 *
 * @param service its compose service, or an empty string for a standalone container or a
 * one-off command
 * @param number its number among the replicas of the service
 * @param image the name of its image
 * @param digests the names by which registries have exactly this image
 * @param anonymousVolumes the names of its anonymous volumes, by their paths
 */
record SavedContainer(String name, String service, String number, boolean running, String image, String imageId,
		List<String> digests, Map<String, String> anonymousVolumes) {

	static SavedContainer of(ContainerDetails container, List<String> digests) {
		return new SavedContainer(container.name(), Project.isOneOff(container) ? "" : container.label(Labels.SERVICE),
				container.label(Labels.NUMBER), container.isRunningOrRestarting(), container.imageName(),
				container.imageId(), digests,
				container.mounts()
					.filter((mount) -> mount.isVolume() && DockerFormat.isId(mount.name()))
					.collect(Collectors.toMap(MountPoint::destination, MountPoint::name)));
	}

	/** Whether it ran an image. Digests count too, as ids differ between image stores. */
	boolean hadImage(ImageDetails other) {
		return other.id().equals(this.imageId) || other.digests().anyMatch(this.digests::contains);
	}

	boolean hasPlaceOf(ContainerView other) {
		return other.label(Labels.SERVICE).equals(this.service) && other.label(Labels.NUMBER).equals(this.number);
	}

	/**
	 * Returns only its place and its volumes, for a project that does not have it now.
	 */
	SavedContainer absent() {
		return new SavedContainer(this.name, this.service, this.number, false, "", "", List.of(),
				this.anonymousVolumes);
	}

}
