package com.deblox.dockermod.features.backups;

import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a backup that a restore brings back.
 *
 * @param folders whether it writes the folders of the host, too
 * @param leave the paths of the folders and the names of the volumes that it leaves out
 * @param starts whether it starts the compose project, which needs the folders
 * @param copy the name under which it starts the project, or {@code null} for its own
 * @param skipped the services that a copy lacks
 */
record RestoreSelection(boolean folders, List<String> leave, boolean starts, @Nullable String copy,
		List<String> skipped) {

	RestoreSelection {
		if (copy != null ? !ProjectId.isName(copy) : !skipped.isEmpty()) {
			throw BadRequests
				.badRequest((copy == null) ? "Only a copy can lack a service: add --as NAME, or leave out --skip"
						: "The name of the copy is \"" + BadRequests.shown(copy)
								+ "\": use lower-case letters, digits, '-' and '_'");
		}
		starts = starts || copy != null;
		folders = folders || starts;
		leave = leave.stream().map(UnixPaths::clean).toList();
	}

	DockerPath addTo(DockerPath path) {
		DockerPath result = path.with("folders", this.folders ? true : null).with("start", this.starts ? true : null);
		for (String left : this.leave) {
			result = result.with("leave", left);
		}
		for (String service : this.skipped) {
			result = result.with("skip", service);
		}
		return result.with("as", this.copy);
	}

}
