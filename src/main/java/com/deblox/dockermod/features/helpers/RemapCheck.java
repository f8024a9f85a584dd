package com.deblox.dockermod.features.helpers;

import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.IdMapping;
import com.deblox.dockermod.base.engine.NodeName;

/**
 * Refuses the copies in which {@code userns-remap} would change the owners of files.
 * Helpers copy volumes with the owners that containers see. A folder of the host can have
 * owners outside that range, so both hosts must map the ids in the same way.
 */
public record RemapCheck(NodeName node, IdMapping ids) {

	public static RemapCheck of(DataHost host) {
		return new RemapCheck(host.name(), IdMapping.of(host.client().daemonSettings()));
	}

	public void checkMove(RemapCheck target, List<ContainerDetails> containers, List<MovedFolder> folders) {
		String fix = "create it on " + target.node + " yourself, and copy its data by hand";
		checkContainers(containers, fix);
		target.checkContainers(containers, fix);
		if (!this.ids.equals(target.ids)) {
			refuseFolders(folders.stream().map(MovedFolder::path).toList(),
					this.node + " and " + target.node + " differ in userns-remap or in its range of ids, so a move");
		}
	}

	public void checkBackup(List<ContainerDetails> containers, List<MovedFolder> folders) {
		checkContainers(containers, "save its data with tar on that host");
		if (this.ids.isRemapped()) {
			refuseFolders(folders.stream().map(MovedFolder::path).toList(),
					this.node + " uses userns-remap, so a backup");
		}
	}

	public void checkRestore(List<String> folders) {
		if (this.ids.isRemapped()) {
			refuseFolders(folders, this.node + " uses userns-remap, so a restore");
		}
	}

	private void checkContainers(List<ContainerDetails> containers, String fix) {
		for (ContainerDetails container : containers) {
			if (this.ids.isRemapped() && container.hostConfig().path("UsernsMode").asString("").equals("host")) {
				throw DataHost.refusal(container.name() + " has --userns host, and " + this.node
						+ " uses userns-remap, so a copy would change the owners of its files: " + fix);
			}
		}
	}

	private static void refuseFolders(List<String> paths, String reason) {
		if (!paths.isEmpty()) {
			throw DataHost.refusal(reason + " cannot keep the owners in folders of the host: leave them out ("
					+ paths.stream().map((path) -> "--leave " + path).collect(Collectors.joining(" "))
					+ "), and copy them with tar");
		}
	}

}
