package com.deblox.dockermod.features.backups;

import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * The parts of a backup that a restore brings back.
 *
 * @param folders whether it writes the folders of the host, too
 * @param leave the paths of the folders and the names of the volumes that it leaves out
 * @param starts whether it starts the compose project, which needs the folders
 */
record RestoreSelection(boolean folders, List<String> leave, boolean starts) {

	static final RestoreSelection VOLUMES = new RestoreSelection(false, List.of(), false);

	RestoreSelection {
		folders = folders || starts;
		leave = leave.stream().map(UnixPaths::clean).toList();
	}

	DockerPath addTo(DockerPath path) {
		DockerPath result = path.with("folders", this.folders ? true : null).with("start", this.starts ? true : null);
		for (String left : this.leave) {
			result = result.with("leave", left);
		}
		return result;
	}

}
