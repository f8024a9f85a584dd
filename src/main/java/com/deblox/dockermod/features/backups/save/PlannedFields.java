package com.deblox.dockermod.features.backups.save;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.moves.SourceFinder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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

	/** Tells a preview what can be saved without a stop, if all hosts can tell. */
	static void addSplit(Collection<BackupPlan.Summary> plans, ObjectNode preview) {
		List<HourlySplit> splits = plans.stream().flatMap((plan) -> Stream.ofNullable(plan.split())).toList();
		if (splits.size() == plans.size()) {
			HourlySplit all = splits.stream().reduce(new HourlySplit(List.of(), false, ""), HourlySplit::and);
			HourlySplit split = plans.stream()
				.flatMap((plan) -> Stream.ofNullable(plan.project()))
				.findFirst()
				.map(all::keeping)
				.orElse(all);
			preview.set("split", JsonMapper.shared().valueToTree(split));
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
