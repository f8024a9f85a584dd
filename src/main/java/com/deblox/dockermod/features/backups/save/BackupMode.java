package com.deblox.dockermod.features.backups.save;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * The ways in which a backup treats the running containers that write to its data.
 */
public enum BackupMode {

	/** The node refuses the backup while they run. */
	IDLE,

	/** They keep running, and the copy can be inconsistent. */
	LIVE,

	/** The node stops them, and starts them again afterwards. */
	STOP;

	public static BackupMode of(boolean live, boolean stop) {
		if (live && stop) {
			throw BadRequests
				.badRequest("A backup either lets the containers run (--live) or stops them (--stop): choose one");
		}
		return live ? LIVE : stop ? STOP : IDLE;
	}

	/** A node of the release lists its dumps, and answers in JSON, only on request. */
	DockerPath addTo(DockerPath path) {
		return path.with("dumps", true)
			.with("notes", true)
			.with("live", this == LIVE)
			.with("stop", (this == STOP) ? true : null);
	}

}
