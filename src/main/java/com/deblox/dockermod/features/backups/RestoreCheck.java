package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import tools.jackson.databind.JsonNode;

/**
 * Asks the placement where a service may run, and refuses a restore that would separate
 * it from the data that stays as it is.
 */
record RestoreCheck(DataHosts hosts, ResourceIndex resources, ServicePlacement placement,
		PlacementProperties properties) {

	/**
	 * Refuses to separate the volumes that a project had on one host. It would get a
	 * second home, after which no deploy would find it.
	 */
	void checkKeptVolumes(JsonNode manifest, List<VolumeDetails> restored, List<String> leave) {
		List<DataMount> mounts = DataMount.allOf(manifest);
		List<String> origins = restored.stream()
			.filter((volume) -> volume.hasLabel(Labels.PROJECT))
			.flatMap((volume) -> originOf(volume, mounts))
			.toList();
		for (VolumeDetails volume : manifest.path("volumes").valueStream().map(VolumeDetails::new).toList()) {
			Set<NodeName> nodes = this.resources.nodes(ResourceEntry.Kind.VOLUME, volume.name());
			if (leave.contains(volume.name()) && volume.hasLabel(Labels.PROJECT) && !nodes.isEmpty()
					&& !nodes.contains(self()) && originOf(volume, mounts).anyMatch(origins::contains)) {
				throw elsewhere("the volume " + volume.name(), nodes.iterator().next(), self());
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
				: (mount.isOnOtherStorage() || !holders(source).isEmpty());
		dumps.forEach((dump, service) -> {
			if (hasData && !mount.isReadOnlyIn(model) && dump.replaces().isEmpty()
					&& Dependency.closure(Set.of(service), model::dependencies).contains(mount.service())) {
				throw refusal("the archive does not say where the database of " + dump.container()
						+ " is, so its dump could be loaded over the data in " + source
						+ ": restore with --folders in place of --start, which prints the command that loads the dump");
			}
		});
	}

	/** Finds the hosts that have a volume. The index lacks the anonymous ones. */
	List<NodeName> holders(String volume) {
		return DockerFormat.isId(volume) ? this.hosts.nodes()
			.up()
			.stream()
			.filter((node) -> open(node).client().findVolume(volume) != null)
			.toList() : List.copyOf(this.resources.nodes(ResourceEntry.Kind.VOLUME, volume));
	}

	/** Whether the rules of a service let it use the folder that a host has. */
	boolean reaches(JsonNode service, String folder, NodeName host, RequestContext context) {
		return this.properties.isShared(folder) || this.placement.hostsFor(service, host, context).contains(host);
	}

	/**
	 * Returns whether the service can find a database in a folder that the restore does
	 * not write.
	 */
	private boolean checkKeptFolder(String path, DataMount mount, NodeName host) {
		DiskSurvey.Entry found = survey(path, host);
		if (found.hasContent()) {
			return DatabasePaths.canHaveDatabase(path, found);
		}
		// the project can have moved since the backup
		for (Node other : this.hosts.nodes().allKnown()) {
			boolean hadIt = other.name().value().equals(mount.node());
			if (hadIt && other.state() != NodeState.UP) {
				throw refusal(other.name() + " is unavailable, and can have the data of " + path
						+ ". If that host is gone for good, run 'dockermod unregister " + other.name() + "'");
			}
			if (other.state() == NodeState.UP && !other.name().equals(host) && hasContent(path, other.name())) {
				throw elsewhere(path, other.name(), host);
			}
		}
		return false;
	}

	boolean hasContent(String path, NodeName node) {
		return survey(path, node).hasContent();
	}

	private DiskSurvey.Entry survey(String path, NodeName node) {
		return DiskSurvey.of(open(node), new DiskSurvey.Question(List.of(path), 0)).get(path);
	}

	private DataHost open(NodeName node) {
		return this.hosts.open(node, RequestContext.ofNode());
	}

	private NodeName self() {
		return this.hosts.nodes().self();
	}

	static EngineException elsewhere(String data, NodeName holder, NodeName host) {
		return refusal(data + " is on " + holder + ", and the project would run without it on " + host + ": name "
				+ holder + " after the file, or move that data first");
	}

	static EngineException refusal(String reason) {
		return DataHost.refusal("Nothing was restored, because " + reason);
	}

}
