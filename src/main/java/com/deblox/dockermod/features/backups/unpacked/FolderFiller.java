package com.deblox.dockermod.features.backups.unpacked;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.features.backups.plan.PlannedFolders;
import com.deblox.dockermod.features.backups.plan.RestoreRefusals;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.jspecify.annotations.Nullable;

/**
 * Writes the folders of an unpacked backup to their paths on this host. It writes only
 * what is missing there, and refuses if a file differs.
 *
 * @param volume the volume that has the backup
 * @param work the id of the restore
 */
public record FolderFiller(DataHost host, VolumeDetails volume, String work) {

	private static final String FILLER = "folders";

	/** Names the existing files that differ from the backup, and changes nothing. */
	public String findDifferences(List<MovedFolder> folders, List<String> left) {
		try (HelperContainer helper = start("compare", folders)) {
			return compare(helper, folders, left);
		}
	}

	public void write(PlannedFolders planned) {
		if (!planned.folders().isEmpty()) {
			HelperContainer helper = start(FILLER, planned.folders());
			RestoreRefusals.checkNoneDiffer(compare(helper, planned.folders(), planned.left()), this.host.name());
			helper.open(trees(planned.folders()), "fill").text();
		}
	}

	/**
	 * Ends a {@link #write}, whose command goes on without its node. It spares an idle
	 * helper the restart, which can fail on a full disk.
	 * @return its running helper, or {@code null} if that has never run
	 */
	public static @Nullable HelperContainer interrupt(DataHost host, String work) {
		HelperContainer helper = HelperContainer.of(host, work, FILLER);
		ContainerDetails found = host.client().find(helper.name());
		if (found == null || found.status().equals("created")) {
			return null;
		}
		if (!found.isRunning() || !found.json().path("ExecIDs").isEmpty()) {
			host.client().restart(found.id());
		}
		return helper;
	}

	/**
	 * The helper mounts the volume's folder and not the volume, so that Docker can still
	 * remove the volume together with the first helper.
	 */
	private HelperContainer start(String role, List<MovedFolder> folders) {
		return HelperContainer.start(this.host, this.work, role,
				Stream
					.concat(Stream.of(new HelperContainer.Mount(this.volume.mountpoint(), "backup", false)),
							folders.stream().map(MovedFolder::atTarget).distinct())
					.toList());
	}

	/** The helper also notes the missing files, which it can then fill in. */
	private static String compare(HelperContainer helper, List<MovedFolder> folders, List<String> left) {
		return helper.open(MovedFolder.without(trees(folders), left), "lacking").text();
	}

	private static List<String> trees(List<MovedFolder> folders) {
		return folders.stream().map(MovedFolder::tree).toList();
	}

}
