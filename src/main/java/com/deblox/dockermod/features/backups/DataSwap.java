package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the restore of a project changes on its hosts. Its JSON is part of the journal of
 * a deploy, which other versions read.
 *
 * @param work the id of its helpers, which ends the name of the volume with the former
 * data
 * @param request the request id in the labels of the volumes that it creates
 * @param used whether services can have added to the restored data
 */
record DataSwap(String work, String request, String project, String owner, boolean used, List<Part> parts) {

	DataSwap withUse(boolean used) {
		return new DataSwap(this.work, this.request, this.project, this.owner, used, this.parts);
	}

	List<HostSwap> on(DataHosts hosts) {
		RequestContext context = new RequestContext(Caller.NODE, new RequestId(this.request));
		// a host that is gone for good has taken its data along
		return this.parts.stream()
			.filter((part) -> hosts.nodes().find(new NodeName(part.node())) != null)
			.map((part) -> new HostSwap(this, part,
					new HostVolumes(hosts.open(new NodeName(part.node()), context), this.work)))
			.toList();
	}

	/**
	 * The changes of one host.
	 *
	 * @param volumes the volumes that get data, each with its name in the archive
	 * @param folders the paths that get data, each with the folder that a helper mounts
	 * for it
	 * @param replaced the volumes and paths whose data is set aside
	 * @param left the paths in these folders that stay as they are
	 */
	record Part(String node, Map<String, String> volumes, Map<String, String> folders, List<String> replaced,
			List<String> left) {

		static Part on(NodeName node) {
			return new Part(node.value(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
		}

		List<String> replacedPaths() {
			return this.replaced.stream().filter((source) -> source.startsWith("/")).toList();
		}

		/** Returns its places in the archive. */
		List<String> trees() {
			return Stream
				.concat(this.volumes.values().stream().map(HostVolumes::tree),
						FolderRestore.treesOf(this.folders.keySet()).stream())
				.toList();
		}

		/**
		 * Finds the running containers of a host that would lose data under their hands.
		 */
		Stream<ContainerSummary> users(DataHost host) {
			return host.listContainers()
				.stream()
				.filter((row) -> !HelperContainer.isOfNode(row)
						&& List.of("running", "paused", "restarting").contains(row.status()))
				.filter((row) -> row.volumes().anyMatch(this.volumes::containsKey) || MovedFolder.bindsOf(row)
					.map(MovedFolder::pathOf)
					.anyMatch((path) -> UnixPaths.isIn(path, replacedPaths()) && !UnixPaths.isIn(path, this.left)));
		}

	}

	/** Ends the swap of a deploy on all its hosts. */
	record Settlement(DataHosts hosts) implements DeployData.Settlement {

		@Override
		public void rollBack(JsonNode journal, boolean isLate, Consumer<String> output) {
			// in reverse, because two hosts can share a folder
			read(journal).reversed().forEach((host) -> host.rollBack(isLate || host.swap().used(), output));
		}

		@Override
		public void confirm(JsonNode journal) {
			read(journal).forEach(HostSwap::confirm);
		}

		private List<HostSwap> read(JsonNode journal) {
			return JsonMapper.shared().treeToValue(journal, DataSwap.class).on(this.hosts);
		}

	}

}
