package com.deblox.dockermod.features.backups.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * What the restore of a project changes on one host. Its JSON is part of the journal of a
 * deploy, which other versions read.
 *
 * @param volumes the volumes that get data, each with its name in the archive
 * @param folders the paths that get data, each with the folder that a helper mounts for
 * it
 * @param replaced the volumes and paths whose data is set aside
 * @param left the paths in these folders that stay as they are
 */
public record HostPart(String node, Map<String, String> volumes, Map<String, String> folders, List<String> replaced,
		List<String> left) {

	static HostPart on(NodeName node) {
		return new HostPart(node.value(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
	}

	public List<String> replacedPaths() {
		return this.replaced.stream().filter((source) -> source.startsWith("/")).toList();
	}

	/** Returns the names of the volumes, and the paths of the folders. */
	public List<String> sources() {
		return Stream.concat(this.volumes.keySet().stream(), this.folders.keySet().stream()).toList();
	}

	/** Returns its places in the archive. */
	public List<String> trees() {
		return Stream
			.concat(this.volumes.values().stream().map(HostVolumes::tree),
					MovedFolder.treesOf(this.folders.keySet()).stream())
			.toList();
	}

	/**
	 * Finds the running containers of a host that would lose data under their hands.
	 */
	public Stream<ContainerSummary> users(List<ContainerSummary> containers) {
		return containers.stream()
			.filter((row) -> !HelperContainer.isOfNode(row)
					&& List.of("running", "paused", "restarting").contains(row.status()))
			.filter((row) -> row.volumes().anyMatch(this.volumes::containsKey) || MovedFolder.bindsOf(row)
				.map(MovedFolder::pathOf)
				.anyMatch((path) -> UnixPaths.isIn(path, replacedPaths()) && !UnixPaths.isIn(path, this.left)));
	}

}
