package com.deblox.dockermod.core.projects;

import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import org.jspecify.annotations.Nullable;

/**
 * What a job or another task of a deployed project needs for its next run, by the names
 * that Docker and the secrets have. No container shows that between its runs. The history
 * of the deploys keeps its image.
 *
 * @param doubt why this node cannot tell, or {@code null}. The task may then need
 * anything that its owner can use
 */
public record TaskNeeds(ProjectId project, String service, Set<String> volumes, Set<String> networks,
		Set<String> secrets, @Nullable String doubt) {

	public static TaskNeeds unknown(ProjectId project, String service, String doubt) {
		return new TaskNeeds(project, service, Set.of(), Set.of(), Set.of(), doubt);
	}

	public boolean needsVolume(String name, String owner) {
		return mayUseObjectsOf(owner) && (this.doubt != null || this.volumes.contains(name));
	}

	public boolean needsNetwork(String name, String owner) {
		return mayUseObjectsOf(owner) && (this.doubt != null || this.networks.contains(name));
	}

	public boolean needsSecret(String name) {
		return this.doubt != null || this.secrets.contains(name);
	}

	/**
	 * A user's files can name any object, and must not keep that of another person from
	 * its removal. Only a user's token tells the groups, so each one counts.
	 */
	private boolean mayUseObjectsOf(String owner) {
		return this.project.projectName().isOfAdministrators() || this.project.owner().equals(owner)
				|| (this.doubt == null && owner.startsWith(Caller.GROUP));
	}

	/** Says that it needs something, without what the client may not see. */
	public String explain(Caller caller) {
		if (!caller.owns(this.project.owner())) {
			return "another project " + ((this.doubt != null) ? "may need it" : "needs it");
		}
		return "the service " + this.service + " of the project " + this.project.name()
				+ ((this.doubt != null) ? " may need it (" + this.doubt + ")" : " needs it for its next run");
	}

}
