package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * Selects the volumes that moves have left, and that a client wants to delete.
 *
 * @param reference the name of what has moved, or {@code OWNER/NAME}.
 */
record OldVolumes(String reference) {

	boolean includes(VolumeDetails volume) {
		String name = volume.label(Labels.MOVED);
		return name.equals(this.reference) || (hasOwner(volume) && this.reference.equals(ownerOf(volume) + "/" + name));
	}

	/** Whether a move of this name can have left some of the volumes. */
	boolean mayMean(String name) {
		return this.reference.equals(name) || this.reference.endsWith("/" + name);
	}

	/** Refuses to delete the data of several owners at once. */
	void checkOneOwner(List<VolumeDetails> volumes) {
		Set<String> owners = volumes.stream()
			.filter((volume) -> includes(volume) && hasOwner(volume))
			.map(OldVolumes::ownerOf)
			.collect(Collectors.toCollection(TreeSet::new));
		if (owners.size() > 1) {
			throw DataHost.refusal("Several owners have old volumes of " + this.reference
					+ ": name one of them with --owner (" + String.join(", ", owners) + ")");
		}
	}

	/** Whether a volume has the owner label, which the first moves did not write. */
	private static boolean hasOwner(VolumeDetails volume) {
		return volume.hasLabel(Labels.MOVED_OWNER);
	}

	private static String ownerOf(VolumeDetails volume) {
		return ProjectName.writeOwner(volume.label(Labels.MOVED_OWNER));
	}

}
