package com.deblox.dockermod.features.deploys;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Objects to a volume that the files call their own, and that another project mounts.
 * With a fixed name, staging would write to the data of production.
 */
record SharedVolumeCheck(ContainerIndex index) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model()
			.volumes()
			.filter((volume) -> volume.isCreatedByCompose()
					&& !volume.name().equals(deploy.project().name() + "_" + volume.key()))
			.forEach((volume) -> findOtherUser(volume, deploy).ifPresent((other) -> deploy.findings()
				.report(FindingKind.SHARED_VOLUME, "The volume " + volume.name() + " has the data of " + other.name()
						+ " of the project " + other.projectName().name()
						+ ": remove its 'name' to give this project a volume of its own, or write 'external: true' if both shall use it.")));
	}

	private Optional<ContainerEntry> findOtherUser(ComposeVolume volume, Planned deploy) {
		return this.index.all()
			.stream()
			.filter((one) -> one.files() != null && one.files().contains(volume.name()) && !one.project().isEmpty()
					&& !one.projectName().name().equals(deploy.project().name()) && one.isVisibleTo(deploy.caller()))
			.min(Comparator.comparing(ContainerEntry::name))
			.filter((one) -> deploy.containers()
				.values()
				.stream()
				.flatMap(List::stream)
				.flatMap(ContainerSummary::mounts)
				.noneMatch((mount) -> mount.name().equals(volume.name())));
	}

	/** A restore has its own comparison with the volumes that exist. */
	@Override
	public boolean checksRestores() {
		return false;
	}

}
