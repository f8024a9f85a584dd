package com.deblox.dockermod.features.backups.save;

import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.node.ObjectNode;

/** Reads the project of a backup as if this host were its home. */
public record SavedProjectReader(NodeName self, ProjectStarts starter) {

	/** Lets compose read a saved project, with placeholders for some secrets. */
	public ObjectNode parse(SavedProject saved, Map<String, Secret> secrets, RequestContext context) {
		return this.starter.parse(idOf(saved), saved, secrets, context);
	}

	/**
	 * Returns the id that a saved project gets on this host. Checks its names and paths
	 * first, because anybody can have written the manifest.
	 */
	public ProjectId idOf(SavedProject saved) {
		ProjectDraft.check(saved.files());
		String folder = saved.layout().folder();
		if (!folder.startsWith("/") || !UnixPaths.clean(folder).equals(folder)) {
			throw BadRequests.badRequest("The manifest.json names the folder \"" + BadRequests.shown(folder)
					+ "\" for the project: use a clean, absolute path");
		}
		return new ProjectId(ProjectId.of(saved.name(), RequestContext.ofNode().caller(), this.self.value()).name(),
				saved.owner(), this.self.value());
	}

}
