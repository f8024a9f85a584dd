package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.moves.SourceFinder;

/** Writes what the plans of the hosts say into the manifest of a backup. */
final class PlannedFields {

	private PlannedFields() {
	}

	/**
	 * Lists the mounts of all hosts, the paths that the backup leaves out, and the hosts
	 * that are lost.
	 */
	static void addMounts(List<SourceFinder.Found> found, Map<NodeName, BackupPlan.Summary> plans,
			BackupManifest manifest) {
		manifest.setMounts(found.stream()
			.flatMap((host) -> Stream.ofNullable(plans.get(host.node())))
			.flatMap((plan) -> plan.mounts().stream())
			.toList());
		for (SourceFinder.Found host : found) {
			BackupPlan.Summary plan = plans.get(host.node());
			if (plan != null) {
				plan.staying().forEach((path, reason) -> manifest.addLeftOut(host.node().value(), path, reason));
			}
			else {
				manifest.addMountsUnknownOn(host.node().value());
			}
		}
	}

	/** Describes what a restore needs to start the project. */
	static void addProject(Map<NodeName, BackupPlan.Summary> plans, BackupManifest manifest) {
		for (BackupPlan.Summary plan : plans.values()) {
			manifest.addContainers(plan.containers());
			if (plan.project() != null && !manifest.hasProject()) {
				manifest.setProject(plan.project());
			}
		}
	}

}
