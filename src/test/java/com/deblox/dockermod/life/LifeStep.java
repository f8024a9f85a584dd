package com.deblox.dockermod.life;

import java.util.Locale;

/**
 * What happens to a project, in this order.
 */
enum LifeStep {

	/** Each life begins with {@code compose up -d}. */
	UP,

	/** The counterpart is {@code compose up -d} with the new image. */
	UPDATE,

	/** The counterpart of {@code backups create --stop} is a stop and a start. */
	BACKUP,

	/**
	 * The project and its data are deleted, and {@code backups restore --start} brings
	 * them back on another host. The counterpart is new containers with the old data.
	 */
	RESTORE,

	/** The counterpart is a stop and a start. */
	MOVE,

	/** The counterpart is a kill, {@code down} and {@code up}. */
	FAILOVER;

	static LifeStep of(String name) {
		return valueOf(name.toUpperCase(Locale.ROOT));
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
