package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.DiskSurvey;

/**
 * Refuses a restore that would separate a service from the data that stays as it is.
 */
record KeptData(RestoreRequest request, HostFacts facts) {

	/**
	 * Refuses to separate the volumes that a project had on one host. It would get a
	 * second home, after which no deploy would find it.
	 */
	void checkKeptVolumes() {
		List<DataMount> mounts = this.request.mounts();
		List<String> leave = this.request.options().leave();
		List<String> origins = this.request.volumes()
			.stream()
			.map(SavedVolume::spec)
			.filter((volume) -> volume.hasLabel(Labels.PROJECT))
			.flatMap((volume) -> originOf(volume, mounts))
			.toList();
		for (VolumeDetails volume : this.request.manifest().volumes().stream().map(SavedVolume::spec).toList()) {
			List<NodeName> nodes = this.facts.holders().get(volume.exactName());
			if (leave.contains(volume.name()) && volume.hasLabel(Labels.PROJECT) && !nodes.isEmpty()
					&& !nodes.contains(this.request.home()) && originOf(volume, mounts).anyMatch(origins::contains)) {
				throw RestoreRefusals.elsewhere("the volume " + volume.name(), nodes.getFirst(), this.request.home());
			}
		}
	}

	/** Returns a volume's host at the time of the backup, if the mounts show it. */
	private static Stream<String> originOf(VolumeDetails volume, List<DataMount> mounts) {
		boolean hadOneHost = mounts.stream().map(DataMount::node).distinct().count() == 1;
		return mounts.stream()
			.filter((mount) -> hadOneHost || mount.source().equals(volume.name()))
			.map(DataMount::node);
	}

	/**
	 * Checks a volume or a path that the restore does not write.
	 * @param source the mount's source, or a path in it
	 * @param dumps the dumps to load, each with its service
	 */
	void checkKept(String source, DataMount mount, NodeName host, ComposeModel model, Map<SavedDump, String> dumps) {
		boolean hasData = mount.isFolder() ? checkKeptFolder(source, mount, host)
				: (mount.isOnOtherStorage() || !this.facts.holders().get(source).isEmpty());
		dumps.forEach((dump, service) -> {
			if (hasData && !mount.isReadOnlyIn(model) && dump.replaces().isEmpty()
					&& Dependency.closure(Set.of(service), model::dependencies).contains(mount.service())) {
				throw RestoreRefusals.because("the archive does not say where the database of " + dump.container()
						+ " is, so its dump could be loaded over the data in " + source
						+ ": restore with --folders in place of --start, which prints the command that loads the dump");
			}
		});
	}

	/**
	 * Returns whether the service can find a database in a folder that the restore does
	 * not write.
	 */
	private boolean checkKeptFolder(String path, DataMount mount, NodeName host) {
		DiskSurvey.Entry found = this.facts.at(host, path);
		if (found.hasContent()) {
			return DatabasePaths.canHaveDatabase(path, found);
		}
		// the project can have moved since the backup
		for (Node other : this.facts.nodes()) {
			boolean hadIt = other.name().value().equals(mount.node());
			if (hadIt && other.state() != NodeState.UP) {
				throw RestoreRefusals.because(other.name() + " is unavailable, and can have the data of " + path
						+ ". If that host is gone for good, run 'dockermod nodes unregister " + other.name() + "'");
			}
			if (other.state() == NodeState.UP && !other.name().equals(host)
					&& this.facts.at(other.name(), path).hasContent()) {
				throw RestoreRefusals.elsewhere(path, other.name(), host);
			}
		}
		return false;
	}

}
