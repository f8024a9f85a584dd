package com.deblox.dockermod.features.backups.databases;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * Reports the labels for which each backup of its project would be incomplete. It gives
 * the backup's own rules the container that a service will get.
 */
public final class BackupLabelCheck implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model()
			.allServices()
			.filter((service) -> namesDatabase(service) || has(service, Labels.DUMP))
			.forEach((service) -> {
				ImageDetails image = deploy.images().apply(deploy.model().imageOf(service.name()));
				try {
					check(service, image);
				}
				catch (EngineException ex) {
					deploy.findings()
						.report(FindingKind.INCOMPLETE_BACKUP,
								ex.getMessage() + ". Until then, each backup of the project is incomplete.");
				}
			});
	}

	private static void check(ComposeService service, ImageDetails image) {
		ContainerDetails container = PlannedContainer.of(service, image);
		// an image that no host has yet can declare any volume
		boolean knowsMounts = !image.isMissing() && !service.has("volumes_from");
		if (namesDatabase(service)) {
			String label = service.label(Labels.BACKUP).strip();
			Database database = knowsMounts ? Database.parse(label, container) : Database.read(label, container);
			if (!database.isDumped() && has(service, Labels.DUMP)) {
				throw DataHost.refusal("The service " + service.name() + " has the labels " + Labels.BACKUP + " and "
						+ Labels.DUMP + ": remove one of them");
			}
		}
		else if (!has(service, Labels.LOAD)) {
			throw DataHost.refusal("No restore could load the dump of the service " + service.name()
					+ ": add the label " + Labels.LOAD);
		}
		else if (knowsMounts) {
			DatabasePaths.of(container, image, service.label(Labels.DUMP_REPLACES).strip());
		}
	}

	private static boolean namesDatabase(ComposeService service) {
		return Database.namesOne(service.label(Labels.BACKUP));
	}

	private static boolean has(ComposeService service, String label) {
		return !service.label(label).isBlank();
	}

}
