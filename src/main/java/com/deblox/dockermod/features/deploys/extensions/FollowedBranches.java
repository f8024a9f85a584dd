package com.deblox.dockermod.features.deploys.extensions;

import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.labels.ProjectName;

/** Knows the projects that follow a branch. It answers from memory. */
@FunctionalInterface
public interface FollowedBranches {

	Optional<Branch> find(ProjectName project);

	/**
	 * What a deploy must know about a branch.
	 *
	 * @param pusher the name of the caller that deploys its commits
	 * @param commit the commit that it deploys now, or an empty string
	 * @param isFailing whether a problem of the branch reports a failed push, or will if
	 * the one that runs fails
	 * @param composeFiles those that the connection names, relative to its folder
	 * @param envFiles likewise
	 * @param options the options of its deploys, as people type them
	 * @param connect the command that connects it again with the same options
	 */
	record Branch(String name, String pusher, String commit, boolean isFailing, List<String> composeFiles,
			List<String> envFiles, String options, String connect) {
	}

}
