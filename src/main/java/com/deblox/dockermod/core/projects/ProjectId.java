package com.deblox.dockermod.core.projects;

import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.Caller;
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
