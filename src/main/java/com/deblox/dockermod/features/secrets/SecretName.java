package com.deblox.dockermod.features.secrets;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Names a secret. Its JSON is a stored format.
 *
 * @param owner the user or the group, or an empty string for the administrators
 * @param project the compose project, or an empty string for all projects of the owner
 */
public record SecretName(String owner, String project, String name) {

	/** Checks what a client has written, and that it may act for the owner. */
	static SecretName of(String owner, String project, String name, Caller caller) {
		if (!name.matches("\\w[\\w.-]{0,63}") || !project.matches("|[a-z0-9][a-z0-9_-]{0,99}")
				|| !owner.matches("\\P{Cntrl}{0,255}")) {
			// the name is left out, because somebody may have written NAME=VALUE
			throw BadRequests.badRequest(
					"The name of a secret has at most 64 letters, digits, '_', '.' and '-', and that of its project only lower-case ones: correct them");
		}
		if (!caller.owns(owner)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					caller.name() + " may not use the secrets of another owner: name yourself, or one of your groups");
		}
		return new SecretName(owner, project, name);
	}

	/** Returns the name as {@code docker secret} shows it. */
	@Override
	public String toString() {
		return this.project.isEmpty() ? this.name : this.project + "/" + this.name;
	}

}
