package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * The ways in which a backup treats the running containers that write to its data.
 */
enum BackupMode {

	/** The node refuses the backup while they run. */
	IDLE,

	/** They keep running, and the copy can be inconsistent. */
	LIVE,

	/** The node stops them, and starts them again afterwards. */
	STOP;

	static BackupMode of(boolean live, boolean stop) {
		if (live && stop) {
			throw BadRequests
				.badRequest("A backup either lets the containers run (--live) or stops them (--stop): choose one");
		}
		return live ? LIVE : stop ? STOP : IDLE;
	}

	DockerPath addTo(DockerPath path) {
		return path.with(BackupTrailer.DUMPS, true)
			.with("live", this == LIVE)
			.with("stop", (this == STOP) ? true : null);
	}

}
