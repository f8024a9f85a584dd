package com.deblox.dockermod.core.projects;

import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Identifies a compose project. Other owners, and other hosts, can have projects with the
 * same name.
 *
 * @param owner the user or the group that keeps its files, or an empty string for the
 * administrators
 * @param node the name of its home
 */
public record ProjectId(String name, String owner, String node) {

	private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,99}");

	/** An owner becomes the name of a caller, which nodes send to each other. */
	private static final Pattern OWNER = Pattern.compile("(?!~|@$)[^/,\\p{Cntrl}]{0,255}");

	public static boolean isName(String name) {
		return NAME.matcher(name).matches();
	}

	/** Returns the project that a client means. */
	public static ProjectId of(String name, Caller caller, String node) {
		if (!isName(name)) {
			throw BadRequests.badRequest("The name of the project is \"" + BadRequests.shown(name)
					+ "\": use at most 100 lower-case letters, digits, '-' and '_', and begin with a letter or a digit");
		}
		return new ProjectId(name, ownerOf(caller), node);
	}

	public static String ownerOf(Caller caller) {
		return ProjectName.ownerOfLabel(caller.ownerOfNew(null));
	}

	/**
	 * Reads an owner that a client has typed, and refuses one for whom it may not act.
	 */
	public static String readOwner(String typed, Caller caller) {
		String owner = ProjectName.readOwner(typed);
		if (!caller.owns(owner)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					caller.name() + " may not use the projects of another owner: name yourself, or one of your groups");
		}
		if (caller.isAdmin() && !OWNER.matcher(owner).matches()) {
			throw BadRequests.badRequest("The owner is \"" + BadRequests.shown(owner)
					+ "\": name a user, a group after @, or - for the administrators");
		}
		return owner;
	}

	public static ProjectId at(ProjectName project, NodeName home) {
		return new ProjectId(project.name(), project.owner(), home.value());
	}

	public ProjectName projectName() {
		return new ProjectName(this.owner, this.name);
	}

	public NodeName home() {
		return new NodeName(this.node);
	}

	public String key() {
		return String.join("/", this.owner, this.name, this.node);
	}

}
