package com.deblox.dockermod.features.backups.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.RemapCheck;

/**
 * All that a plan knows of the cluster. The survey fills it, and the plan only reads it.
 *
 * @param lost the lost nodes among the holders of volumes
 * @param holders the hosts that have a volume, by its name
 * @param volumes the existing volumes that a replacement can meet
 * @param paths what the hosts have at the paths of the archive
 * @param remaps how the hosts that get folders map the owners of files
 */
public record HostFacts(List<Node> nodes, Set<NodeName> lost, Answers<String, List<NodeName>> holders,
		Answers<HostItem, VolumeDetails> volumes, Answers<HostItem, DiskSurvey.Entry> paths,
		Answers<NodeName, RemapCheck> remaps, Answers<NodeName, List<ContainerSummary>> containers, Archive archive) {

	public HostFacts(List<Node> nodes) {
		this(nodes, new HashSet<>(), new Answers<>(), new Answers<>(), new Answers<>(), new Answers<>(),
				new Answers<>(), new Archive(new Answers<>(), new Answers<>(), new Answers<>()));
	}

	DiskSurvey.Entry at(NodeName host, String path) {
		return this.paths.get(new HostItem(host, path));
	}

	/** Refuses to mix a database with files that are there, such as an old journal. */
	void checkEmpty(HostItem folder) {
		if (this.paths.get(folder).hasContent()) {
			throw RestoreRefusals.occupied(folder.source(), folder.host());
		}
	}

	/**
	 * What the unpacked archive has, by the paths on the hosts.
	 *
	 * @param differences the files of a host that differ from those of the archive
	 */
	public record Archive(Answers<String, Boolean> lacks, Answers<String, Boolean> isFolder,
			Answers<NodeName, String> differences) {
	}

}
