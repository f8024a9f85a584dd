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

	/**
	 * The parameter with which a node asks for dumps. An older one would not list them.
	 */
	public static final String DUMPS = "dumps";

	/**
	 * The parameter with which a node asks for a {@link PartResult} as JSON. An older one
	 * takes each line after an archive for missing data.
	 */
	public static final String NOTES = "notes";

	public static BackupMode of(boolean live, boolean stop) {
		if (live && stop) {
			throw BadRequests
				.badRequest("A backup either lets the containers run (--live) or stops them (--stop): choose one");
		}
		return live ? LIVE : stop ? STOP : IDLE;
	}

	DockerPath addTo(DockerPath path) {
		return path.with(DUMPS, true).with("live", this == LIVE).with("stop", (this == STOP) ? true : null);
	}

}
