package com.deblox.dockermod.features.ingress;

import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/** Hands in the problems of ingress hosts, sites and certificates. */
record DomainProblems(Sites sites) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		return this.sites.problems().stream().map(DomainProblems::describe).toList();
	}

	private static Problem describe(IngressProblem problem) {
		Problem.Kind kind = switch (problem.subject()) {
			case HOST -> Problem.Kind.INGRESS_FAILING;
			case SITE -> Problem.Kind.DOMAIN_UNREACHABLE;
			case CERTIFICATE -> Problem.Kind.CERTIFICATE_NEEDED;
		};
		return Problem.of(kind, new NodeName(problem.node()), problem.name(), problem.owner(),
				Instant.ofEpochSecond(problem.since()), problem.reason(), "");
	}

}
