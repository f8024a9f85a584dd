package com.deblox.dockermod.features.deploys;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A request to bring a project to the state of some files: an apply, a deploy or a
 * rollback.
 *
 * @param layout where the project will be
 * @param sent what a deploy or a rollback replaces, or {@code null} for an apply, whose
 * client has opened the project
 * @param rollbackTo the number of the deploy whose files these are, or {@code null}
 */
record DeployOrder(ProjectDraft draft, ProjectLayout layout, Images images, @Nullable SentFiles sent,
		@Nullable Long rollbackTo) {

	/**
	 * Where the images come from.
	 *
	 * @param pull always, missing or never
	 * @param built the services whose images the client has built
	 * @param pinned the images that some services get, whatever the files say
	 * @param logins the client's own credentials, as under {@code auths} in
	 * {@code config.json}
	 */
	record Images(String pull, Set<String> built, Map<String, String> pinned, JsonNode logins) {

		static Images missing(Map<String, String> pinned, JsonNode logins) {
			return new Images("missing", Set.of(), pinned, logins);
		}

		/** Leaves out the credentials. */
		@Override
		public String toString() {
			return "Images[" + this.pull + "]";
		}

	}

}
