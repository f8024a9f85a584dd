package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the running containers that see another file system in a folder than their host
 * does, as when a disk was mounted after their start. A dump would then be of an empty
 * database, although the folder looks as before.
 */
record HiddenMounts(DataHost host, String work) {

	private static final Logger logger = LoggerFactory.getLogger(HiddenMounts.class);

	/** Returns an error for each such mount. */
	List<String> find(BackupPlan plan, Map<String, MountOrigin> origins) {
		List<Use> uses = plan.selection()
			.containers()
			.stream()
			.filter((container) -> processOf(container) > 0)
			.flatMap((container) -> container.mounts()
				.filter(MountPoint::isWritable)
				.flatMap((mount) -> plan.reports()
					.stream()
					.filter((one) -> one.container().equals(container.name()) && one.path().equals(mount.destination()))
					.flatMap((one) -> useOf(container, one, origins))))
			.toList();
		String[] devices = uses.isEmpty() ? new String[0] : readDevices(uses);
		List<String> errors = new ArrayList<>();
		for (int i = 0; i < Math.min(uses.size(), devices.length); i++) {
			Use use = uses.get(i);
			if (!devices[i].isEmpty() && !devices[i].equals(use.device())) {
				errors.add(use.container().name() + " sees other files in " + use.folder() + " than " + this.host.name()
						+ " does, because a disk was mounted or unmounted there after its start: mount the disk, and restart the container.");
			}
		}
		return errors;
	}

	private static Stream<Use> useOf(ContainerDetails container, MountReport mount, Map<String, MountOrigin> origins) {
		String tree = Objects.requireNonNullElse(mount.copy(), "");
		String folder = MovedFolder.pathOfTree(tree);
		MountOrigin origin = origins.get(tree);
		return (folder != null && origin != null) ? Stream.of(new Use(container, mount.path(), folder, origin.device()))
				: Stream.empty();
	}

	private String[] readDevices(List<Use> uses) {
		try (HelperContainer helper = HelperContainer.startAmongProcesses(this.host, this.work, "devices")) {
			return helper
				.open(uses.stream()
					.flatMap((use) -> Stream.of(String.valueOf(processOf(use.container())), use.path()))
					.toList(), "devices")
				.text()
				.split("\0", -1);
		}
		catch (DaemonError ex) {
			// a daemon that forbids this helper must not cost all backups
			logger.warn("A backup cannot compare the disks of containers with those of the host: {}", ex.getMessage());
			return new String[0];
		}
	}

	private static long processOf(ContainerDetails container) {
		return container.json().at("/State/Pid").asLong(0);
	}

	/**
	 * A container that can write to a folder.
	 *
	 * @param path the place of the folder in the container
	 * @param device the file system that the host has there
	 */
	private record Use(ContainerDetails container, String path, String folder, String device) {
	}

}
