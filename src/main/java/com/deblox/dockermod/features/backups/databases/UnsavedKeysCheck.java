package com.deblox.dockermod.features.backups.databases;

import java.util.Collections;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Finds a Redis that is told to keep its keys, and has no mount for them. The images of
 * Redis 8 and of Valkey declare no volume, so each deploy would lose the keys, and no
 * backup has them.
 */
public final class UnsavedKeysCheck implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model().allServices().forEach((service) -> {
			ImageDetails image = deploy.images().apply(deploy.model().imageOf(service.name()));
			ContainerDetails container = PlannedContainer.of(service, image);
			String folder = ServerMounts.folderOfRedis(container);
			if (OfficialImages.runsServer(service, image)
					&& Collections.indexOfSubList(ServerMounts.wordsOf(container.config()),
							List.of("--appendonly", "yes")) >= 0
					&& !UnixPaths.isIn(folder, container.mounts().map(MountPoint::destination).toList())) {
				deploy.findings()
					.report(FindingKind.UNSAVED_WRITES,
							"The service " + service.name() + " keeps its append-only file in its container, "
									+ "so its next container and each backup lack its keys: mount a volume at " + folder
									+ ", or remove '--appendonly yes'.");
			}
		});
	}

	@Override
	public boolean checksPulledImages() {
		return true;
	}

}
