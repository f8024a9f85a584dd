package com.deblox.dockermod.features.builds;

import java.util.List;

import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.core.tokens.HasUsers;

/**
 * Finds the hosts that cannot run the builder of a user, and what builds lack on the
 * others.
 */
public record BuildersCheck(HasUsers hasUsers, UserBuilds builds) implements Check {

	@Override
	public List<Finding> run() {
		return this.hasUsers.getAsBoolean() ? this.builds.findProblems() : List.of();
	}

}
