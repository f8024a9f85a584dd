package com.deblox.dockermod.doctor;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.deblox.dockermod.builds.UserBuilds;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.tokens.IssuedTokens;

/**
 * Finds the hosts that cannot run the builder of a user.
 *
 * @param tokens the tokens of people
 * @param builds tries a builder on each host
 */
record BuildersCheck(IssuedTokens tokens, UserBuilds builds) implements Supplier<List<Finding>> {

	@Override
	public List<Finding> get() {
		Map<NodeName, String> problems = SharedRoot.hasUsers(this.tokens) ? this.builds.findProblems() : Map.of();
		return problems.entrySet()
			.stream()
			.map((problem) -> Finding.warning("builds", problem.getKey().value(),
					problem.getKey() + " cannot run the builder of a user: " + problem.getValue(),
					"Users build on the other hosts. If no host can, their builds fail.",
					"on " + problem.getKey() + ": see docs/builds.md, or set dockermod.builders.per-host to 0"))
			.toList();
	}

}
