package com.deblox.dockermod.core.holds;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.TemporaryName;

/**
 * One thing that a change holds. Other versions read the names of the components.
 *
 * @param owner its user or group, or an empty string for the administrators
 * @param node the home of a project, the host of anything else, or {@link #ANYWHERE}
 */
public record HoldScope(Type type, String owner, String name, String node) {

	/** The home of a project that has none yet. It overlaps with each home. */
	public static final String ANYWHERE = "";

	public static HoldScope project(String owner, String name, String home) {
		return new HoldScope(Type.PROJECT, owner, name, home);
	}

	public static HoldScope container(String owner, String name, NodeName host) {
		return new HoldScope(Type.CONTAINER, owner, TemporaryName.original(name), host.value());
	}

	public static HoldScope volume(String owner, String name, NodeName host) {
		return new HoldScope(Type.VOLUME, owner, name, host.value());
	}

	/** Only the names of projects can exist once for each owner. */
	boolean overlaps(HoldScope other) {
		return this.type == other.type && this.name.equals(other.name)
				&& (this.type != Type.PROJECT || this.owner.equals(other.owner))
				&& (this.node.equals(other.node) || this.node.equals(ANYWHERE) || other.node.equals(ANYWHERE));
	}

	/** The kinds of things, the largest first. */
	public enum Type {

		PROJECT, CONTAINER, VOLUME

	}

}
